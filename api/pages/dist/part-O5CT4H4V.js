import{f as a}from"./part-RBU272CG.js";import"./part-DZ3DD6XM.js";export{a as verifySignature};
