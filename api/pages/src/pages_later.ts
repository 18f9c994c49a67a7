// Pages with large parts, such as a reader of codes or a workbook. They load together when the first of them is
// opened.
import './sentences.js';

export { DemoRole } from './demo/enter.js';
export { default as board } from './pages/board.js';
export { default as certificate } from './pages/certificate.js';
export { default as company } from './pages/company.js';
export { default as declarations } from './pages/declarations.js';
export { default as inventories } from './pages/inventories.js';
export { default as inventory } from './pages/inventory.js';
export { default as proposals } from './pages/proposals.js';
export { default as report } from './pages/report.js';
export { default as shop } from './pages/shop.js';
export { default as verifier } from './pages/verifier.js';
export { default as verify } from './pages/verify.js';
export { default as wall } from './pages/wall.js';
