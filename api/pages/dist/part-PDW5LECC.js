import{f as a}from"./part-YDYZ3FAP.js";import"./part-HLKCRDCO.js";export{a as verifySignature};
