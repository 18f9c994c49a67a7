import{f as a}from"./part-T4ZK5KWP.js";import"./part-XZ2LPZL5.js";export{a as verifySignature};
