import js from '@eslint/js';
import ts from 'typescript-eslint';

// The other scripts are older than this check. Name each new one here.
const lintedTests = ['compatibility', 'declarations', 'in_wallet', 'offer_details', 'old_firefox', 'reasons', 'report', 'same_pictures', 'templates', 'wallet_screens', 'weeks'];

export default ts.config(
  { ignores: ['dist/', 'node_modules/', '**/*.mjs', '!prettier_htm.mjs', ...lintedTests.map((name) => `!test/${name}.mjs`)] },
  js.configs.recommended,
  ts.configs.recommended,
);
