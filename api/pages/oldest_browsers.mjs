// The oldest browsers that show the pages, and how style sheets are rewritten for them. esbuild lowers the scripts'
// syntax, src/polyfills/ adds what cannot be lowered, and test/compatibility.mjs checks the result.
/* global Buffer */
import expandIs from '@csstools/postcss-is-pseudo-class';
import emulateHas from 'css-has-pseudo';
import { Features, transform } from 'lightningcss';
import postcss from 'postcss';

/** Major versions, under MDN's names. */
export const oldest = { chrome: 86, safari_ios: 14 };

export const esbuildTargets = {
  target: [`chrome${oldest.chrome}`, `ios${oldest.safari_ios}`],
  supported: {
    destructuring: true, // esbuild cannot lower it, and iOS 14.0 only fails at `[a, ...rest] = [x, y]`, which is checked
    'class-field': false, // iOS before 16 miscompiles some initialisers
  },
};

/** iOS before 14.5 ignores `gap` in a flex box. There its items get margins, unless a rule gives them others. */
function addGapMargins(root) {
  root.walkDecls('gap', ({ parent: rule, value }) => {
    const valueOf = (name) => rule.nodes.find(({ prop }) => prop === name)?.value;
    if (!valueOf('display')?.endsWith('flex')) return;
    const [row, column = row] = postcss.list.space(value);
    const below = valueOf('flex-wrap') === 'wrap' ? `margin-bottom: ${row}` : '';
    // An only child usually has text beside it.
    const items = rule.selectors.map((each) => `${each} > :not(:last-child), ${each} > :only-child`);
    rule.after(`@supports (-webkit-touch-callout: none) and (not (translate: none)) { :where(${items}) { margin-right: ${column}; ${below} } }`);
  });
}

/** Keeps every selector's specificity, so that new browsers show the same. Lightning CSS's own `:is` fallback would not. */
export function lowerStyles(text) {
  const plugins = [expandIs({ specificityMatchingName: '_' }), emulateHas({ specificityMatchingName: '_' }), addGapMargins];
  const { css } = postcss(plugins).process(text, { from: undefined });
  const targets = { chrome: oldest.chrome << 16, ios_saf: oldest.safari_ios << 16 };
  return transform({ code: Buffer.from(css), minify: true, targets, exclude: Features.Selectors }).code.toString();
}
