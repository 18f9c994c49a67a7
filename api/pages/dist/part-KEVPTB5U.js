import{f as a}from"./part-H4RHQPWR.js";import"./part-GTOHDB7O.js";export{a as verifySignature};
