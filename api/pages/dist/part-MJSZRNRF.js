import{f as a}from"./part-WYHMIH7T.js";import"./part-GHZVV3OB.js";export{a as verifySignature};
