// The text of a leaf in fewer bytes, for QR codes (docs/formats.md §7.5).
import { join, textOf, toBase64, toHex } from './bytes.js';

// Bytes that stand for something else. No text has them.
const packedHex = 1; // then the number of bytes, and the bytes
const packedSignature = 2; // then 64 bytes, which the text has as base64
const firstPart = 3; // the first of `parts`

const payload = (text: string): string => text.replace(/"/g, '\\"');

/** Parts of the leaves of retirements for an inventory. Nodes have the same list. It never changes. */
const parts = [
  '{"leaf":2,"class":"open","block":',
  '{"leaf":2,"class":"sealed","block":',
  ',"pos":',
  ',"time":',
  ',"type":"credit.retire","id":"',
  ',"type":"inventory.',
  '","digest":"',
  '","signers":["',
  `"],"payload":"${payload('{"type":"credit.retire","v":2,"ledger":"')}`,
  payload('","id":"'),
  payload('","not_after":'),
  payload(',"salt":"'),
  payload('","body":{"account":"'),
  payload('","class":"'),
  payload('","amount":"'),
  payload('","purpose":"'),
  payload('","beneficiary":null,"commitment":null,"statement":"'),
  payload('","inventory":"'),
  `${payload('","instruction":null}}')}","signatures":["`,
  '"],"outcome":"applied","code":null,"reason":null,"index":null,"effects":{',
  '"retirement":{"id":"',
  '","first":"',
  '"},"credits":[{"unit":"',
  '","from":"held","to":"retired","amount":"',
  '"}],"lines":{"count":1,"root":"',
  '"},"inventory":{"id":"',
  '","emitted":"',
  '","state":"neutral"}}}',
];

/** The text that was packed. */
export function unpackText(bytes: Uint8Array): string {
  const pieces: (string | Uint8Array)[] = [];
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at] ?? 0;
    const length = first === packedHex ? (bytes[at + 1] ?? 0) : first === packedSignature ? 64 : 0;
    const from = first === packedHex ? at + 2 : at + 1;
    const packed = bytes.subarray(from, from + length);
    if (first === packedHex) pieces.push(toHex(packed));
    else if (first === packedSignature) pieces.push(toBase64(packed));
    else pieces.push(parts[first - firstPart] ?? Uint8Array.of(first));
    at = from + length;
  }
  return textOf(join(...pieces));
}
