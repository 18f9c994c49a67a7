// What people read behind the first page. It loads once that one has its tick, or when somebody opens one of these.
import './sentences.js';

export { default as batches } from './pages/batches.js';
export { default as blocks } from './pages/blocks.js';
export { default as factors } from './pages/factors.js';
export { default as figures } from './pages/figures.js';
export { default as leaf } from './pages/leaf.js';
export { default as log } from './pages/log.js';
export { default as members } from './pages/members.js';
export { default as methodologies } from './pages/methodologies.js';
export { default as offers } from './pages/offers.js';
export { default as retirements } from './pages/retirements.js';
export { default as search } from './pages/search.js';
export { default as supply } from './pages/supply.js';
export { default as work } from './pages/work.js';
