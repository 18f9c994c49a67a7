#!/usr/bin/env node
// `redocly lint` of the node's and the gateway's openapi.json by its strict recommended rules, without the rest
// of the program. Then looks for examples that are missing or were never said by a node.
import { readFileSync } from 'node:fs';
import { createConfig, formatProblems, getTotals, lint } from '@redocly/openapi-core';
import { exampleFaults } from './example_faults.mjs';

const config = await createConfig({ extends: ['recommended-strict'] });
const ref = `${import.meta.dirname}/../../api/openapi.json`;
const gateway = `${import.meta.dirname}/../../tools/gateway/openapi.json`;
const problems = [...(await lint({ ref, config })), ...(await lint({ ref: gateway, config }))];
const totals = getTotals(problems);
formatProblems(problems, { totals, format: 'codeframe' });
console.log(`redocly: ${totals.errors} errors, ${totals.warnings} warnings`);
const faults = exampleFaults(JSON.parse(readFileSync(ref, 'utf8')));
for (const fault of faults) console.log(fault);
console.log(`examples: ${faults.length} faults`);
process.exitCode = problems.length || faults.length ? 1 : 0;
