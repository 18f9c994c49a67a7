// The authenticator app of a member of staff.
import { createHmac } from 'node:crypto';

/** RFC 6238 */
export function codeOf(secret, step = Math.floor(Date.now() / 30_000)) {
  const mac = createHmac('sha1', secret).update(Buffer.from(step.toString(16).padStart(16, '0'), 'hex')).digest();
  return `${(mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1_000_000}`.padStart(6, '0');
}
