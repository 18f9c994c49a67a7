// The rules for all JavaScript and TypeScript. `tests/lint eslint` chooses the files, and installs the SDK's ESLint.
import { createRequire } from 'node:module';

const fromSdk = createRequire(new URL('api/js/', import.meta.url));
const js = fromSdk('@eslint/js');
const { defineConfig } = fromSdk('eslint/config');
const typescript = fromSdk('typescript-eslint');

const globalsOf = (names) => Object.fromEntries(names.split(/\s+/).map((name) => [name, 'readonly']));

export default defineConfig([
  js.configs.recommended,
  { files: ['**/*.{ts,cts,mts}', 'api/pages/**/*js'], extends: [typescript.configs.recommended] },
  {
    files: ['**/*.{cjs,mjs}'],
    ignores: ['api/pages/**'], // these scripts declare their globals
    languageOptions: { globals: globalsOf('AbortSignal Buffer URL console crypto fetch process setTimeout clearTimeout') },
  },
  {
    files: ['api/js/test/phone/*js', 'api/js/test/shopping.mjs'],
    languageOptions: {
      globals: globalsOf(
        'DOMParser Node OffscreenCanvas URL crypto document fetch localStorage navigator setTimeout structuredClone',
      ),
    },
  },
  {
    files: ['api/js/sample/wechat/**/*.js'],
    languageOptions: { ecmaVersion: 2018, sourceType: 'commonjs', globals: globalsOf('App Page clearTimeout setTimeout wx') },
  },
  {
    files: ['{tests,tools}/**/*js'],
    languageOptions: {
      globals: globalsOf(`AbortController TextDecoder TextEncoder URLSearchParams clearInterval document localStorage
        location performance setInterval structuredClone window`),
    },
    rules: { 'no-unused-vars': ['error', { ignoreRestSiblings: true }] },
  },
  {
    files: ['api/pages/src/**/*.ts'],
    rules: {
      // `import { type A }` still loads its module.
      '@typescript-eslint/no-import-type-side-effects': 'error',
      'preserve-caught-error': 'off', // the oldest browsers have no `cause`
    },
  },
  {
    files: ['api/pages/src/parts/*.ts'],
    rules: {
      'no-restricted-imports': ['error', {
        patterns: [{
          // Every neighbouring folder but these two is a screen, and app, main and pages* load screens.
          regex: String.raw`^\.\./((?!proof/|polyfills/)\w+/|(app|main|pages\w*)\.js$)`,
          message: 'parts/ must not import a screen. Move the shared code into parts/.',
        }],
      }],
    },
  },
]);
