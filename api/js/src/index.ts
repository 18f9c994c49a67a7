export type * as Contract from './contract.js';
export { openGateway } from './gateway.js';
export type {
  Acceptance,
  Gateway,
  GatewayOptions,
  Link,
  LinkStatus,
  LinkTerms,
  Login,
  LoginProof,
  Me,
} from './gateway.js';
export type { About } from './home_gateway.js';
export { cosign, keyOf, readGrant, verifySignature } from './keys.js';
export { verifyFile } from './proof/verify.js';
export type {
  Check,
  Checkpoint,
  Json,
  Leaf,
  Proven,
  Verdict,
  VerifySignature,
} from './proof/verify.js';
export { Refusal } from './refusal.js';
export { roundGrams } from './round.js';
export { overFetch, overHost } from './transport.js';
export type { Answer, Request } from './transport.js';
export type {
  Certificate,
  Cosigner,
  Phone,
  PickupCode,
  Purchase,
  RetireOptions,
  Surroundings,
  Vouchers,
} from './types.js';
export { open } from './wallet.js';
export type { Wallet } from './wallet.js';
