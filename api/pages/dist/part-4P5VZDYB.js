import{f as a}from"./part-DTLIFSAE.js";import"./part-4EXNSQGU.js";export{a as verifySignature};
