import{f as a}from"./part-2QIFQZ6P.js";import"./part-RVM2YCZA.js";export{a as verifySignature};
