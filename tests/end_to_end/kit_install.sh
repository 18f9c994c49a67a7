#!/usr/bin/env bash
# `npm install` of the wallet kit in three ways, each in a fresh folder: from the folder of a clone, from a
# packed file, and with the address of this repository. Then it runs, and its types are found by old and
# new settings of TypeScript.
#     kit_install.sh
set -eu
. "$(dirname "$0")/helpers"
begin_story "$@"
contract=$root/api/js
"$root/tests/needs" "$contract"
# npm may ask the registry, which needs the user's settings and the real date.
HOME=$TANJI_USER_HOME
unset LD_PRELOAD

# The committed files, as somebody else gets them.
git -C "$root" rev-parse --verify --quiet HEAD >/dev/null ||
    { echo "skipped: no git repository (run it in a clone)"; exit 77; }
git clone --quiet --depth 1 "file://$root" "$work/clone"
# Here the tools for the build are there. npm clones the repository without them.
ln -s "$contract/node_modules" "$work/clone/api/js/node_modules"

cat >"$work/use.mjs" <<'END'
import { createRequire } from 'node:module';
const require = createRequire(import.meta.url);
for (const name of ['', '/vouchers', '/proof', '/compact', '/picture', '/sender']) {
  const [modern, classic] = [await import(`tanji-kit${name}`), require(`tanji-kit${name}`)];
  const names = Object.keys(modern).sort().join();
  if (!names || names !== Object.keys(classic).sort().join()) throw new Error(`tanji-kit${name}: ${names}`);
}
END
cat >"$work/use.ts" <<'END'
import { type Purchase, Refusal, type Wallet, open } from 'tanji-kit';
import { verifyCompact } from 'tanji-kit/compact';
import { drawCode } from 'tanji-kit/picture';
import { verifyFile } from 'tanji-kit/proof';
import { vouchers } from 'tanji-kit/vouchers';
export const buy = async (wallet: Wallet): Promise<Purchase> => {
  const [offer] = await wallet.offers();
  if (!offer) throw new Error('nothing to buy');
  return wallet.buy(offer);
};
// @ts-expect-error a number is no wallet: so the types were found
export const wrong: Promise<Purchase> = buy(7);
export const all = [open, Refusal, vouchers, drawCode, verifyFile, verifyCompact];
END

# try NAME WHAT: installs it and uses it.
try() {
    mkdir "$work/$1"
    cd "$work/$1"
    echo '{"name":"app","private":true,"type":"module"}' >package.json
    npm install --silent --no-audit --no-fund --prefer-offline "$2" || { echo "kit_install: npm install of the $1 failed" >&2; exit 1; }
    cp "$work/use.mjs" "$work/use.ts" .
    node use.mjs
    local strict=(--strict --skipDefaultLibCheck --noEmit --target es2018 --lib es2018 use.ts)
    "$contract/node_modules/.bin/tsc" "${strict[@]}" --moduleResolution bundler --module esnext
    # Older projects resolve modules this way, which TypeScript 7 lacks.
    "$contract/node_modules/.bin/tsc6" "${strict[@]}" --moduleResolution node10 --module commonjs --ignoreDeprecations 6.0
    echo "kit_install: $1: ok"
}

try folder "$work/clone/api/js"
(cd "$work/clone/api/js" && npm pack --silent >/dev/null)
try file "$(echo "$work"/clone/api/js/tanji-kit-*.tgz)"
try repository "git+file://$work/clone"
