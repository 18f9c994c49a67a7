// The vectors of docs/formats.md. They have what must not be proven, too.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { verifyCheckpoint, verifyConsistency, verifyFile, verifyGrowth } from 'tanji-kit/proof';

const folder = join(import.meta.dirname, '../../../tests/vectors');
const read = (file) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
const hex = (text) => new Uint8Array(Buffer.from(text, 'hex'));

const failures = [];
function expect(name, found, wanted) {
  if (found !== wanted) failures.push(`${name}: ${found}, not ${wanted}`);
}

function receipts(verifySignature) {
  const vectors = read('receipt.json');
  const policy = `# ledger ${vectors.ledger}\n${vectors.policy}`;
  const keys = vectors.keys.map((key) => hex(key.public));
  const standing = (file) => verifyFile(file, policy, verifySignature, keys).standing;
  for (const { name, receipt, expect: wanted } of vectors.receipts) {
    expect(name, standing(JSON.stringify(receipt)), wanted);
  }
  for (const { name, text, leaf, expect: wanted } of vectors.tlog_proofs) {
    const index = Number(/^index (\d+)$/m.exec(text)[1]);
    const receipt = { receipt: 1, leaf_index: index, leaf, proof: text };
    const isWhole = /^extra /m.test(text);
    expect(name, standing(isWhole ? text : JSON.stringify(receipt)), wanted);
  }
  const { certificate } = vectors;
  expect('certificate', standing(JSON.stringify(certificate)), 'certified');
  const turned = { ...certificate, receipts: [...certificate.receipts].reverse() };
  expect('turned certificate', standing(JSON.stringify(turned)), 'invalid');
}

function checkpoints(verifySignature) {
  const { notes, policy, consistency } = read('checkpoint.json');
  for (const { name, note, expect: wanted } of notes) {
    const text = Buffer.from(note, 'base64').toString('utf8');
    const { standing } = verifyCheckpoint(text, policy.text, verifySignature);
    const isGood = wanted === 'certified' || wanted === 'committed';
    expect(name, standing, isGood ? wanted : 'invalid');
  }
  // The last cosigner adds lines that are dated 1970. Their signatures pass.
  const certified = Buffer.from(notes.find((each) => each.expect === 'certified').note, 'base64').toString('utf8');
  const [, cosigner, blob] = /(\S+) (\S+)\n$/.exec(certified);
  const early = `— ${cosigner} ${Buffer.from(blob, 'base64').fill(0, 4, 11).toString('base64')}\n`;
  const timeOf = (note) => verifyCheckpoint(note, policy.text, () => true).time;
  expect('time with repeated cosignatures', timeOf(certified + early.repeat(9)), timeOf(certified));
  const { roots, consistency: proofs } = read('rfc6962.json');
  const tree = (size) => ({ size, root: hex(roots[size]) });
  for (const { from, to, proof } of proofs) {
    const path = proof.map(hex);
    const name = `consistency of ${from} and ${to}`;
    expect(name, verifyConsistency(tree(from), tree(to), path), true);
    expect(`${name}, long`, verifyConsistency(tree(from), tree(to), [...path, path[0] ?? hex(roots[1])]), false);
    path.forEach((_hash, i) => {
      const changed = path.map((hash, at) => (at === i ? hash.map((byte) => byte ^ 1) : hash));
      expect(`${name}, changed`, verifyConsistency(tree(from), tree(to), changed), false);
    });
  }
  const rootAt = (size) =>
    consistency.map(({ body }) => body.split('\n\n')[1].split('\n')).find(([, at]) => at === `${size}`)?.[2];
  for (const { from, to, body } of consistency) {
    const root = rootAt(from);
    if (!root) continue;
    const grown = (earlier) => verifyGrowth(earlier, body, policy.text, verifySignature).standing;
    expect(`growth from ${from} to ${to}`, grown({ size: from, root }) === 'invalid', false);
    if (from !== to) expect('another history', grown({ size: from, root: rootAt(to) }), 'invalid');
  }
}

export function testVectors(verifySignature) {
  receipts(verifySignature);
  checkpoints(verifySignature);
  if (failures.length) throw new Error(failures.join('\n'));
}
