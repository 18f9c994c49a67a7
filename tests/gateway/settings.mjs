// The five gateways of the test city: their default settings, the files beside them, and what their keys sign.
import { chat, hooks, openId, weChat } from './stand_ins.mjs';
import { ledger } from './ledger.mjs';

export const consentText = '我同意上传此卡的出行时间和里程。\nI agree that times and distances of this card go to the ledger.\n';
export const policyText = '碳账户服务条款和隐私政策。\nTerms and privacy policy of the carbon account.\n';

const mapOf = (methodology, operator) => `methodology = "${methodology}"
region = "440300"
operator = "${operator}"
zone = "Asia/Shanghai"
[columns]
account = "card"
number = "number"
start = "start"
end = "end"
[inputs.distance_m]
column = "distance_m"
unit = "m"
`;

/** Daily jobs run only when a test calls `runJobs`. */
export const commonSettings = (member) => ({
  ...{ key: 'gateway.key', secret: 'gateway.secret', trusted_proxies: ['127.0.0.1'], requests_a_second: 0 },
  ...{ daily_at: 'never', round_ms: 1000, retry_seconds: [0, 1, 1, 1, 1, 1, 1, 1], language: 'en' },
  backup: { external: true },
  chat: chat.url(member),
  chat_lines_a_minute: 10_000,
  webhook: { url: hooks.url(member), secret: hooks.secret },
});

const provider = (methodology, operator) => ({
  types: ['activity.revoke', 'activity.submit'],
  scopes: ['links', 'rides', 'deliveries'],
  files: { 'consent.txt': consentText, 'map.toml': mapOf(methodology, operator) },
  settings: (urls) => ({
    peers: { wallet: urls.wallet },
    rides: {
      ...{ map: 'map.toml', programme: 'green-points', event_keys: ledger.eventKeys },
      ...{ terms: 'consent.txt', inbox: 'inbox', inbox_quiet_s: 0 },
    },
  }),
});

/** `settings` gets the address of each gateway. */
export const members = {
  wallet: {
    types: ['account.freeze', 'account.open', 'account.recover', 'redemption.reserve'],
    scopes: ['users', 'reserve', 'pool'],
    files: { 'policy.txt': policyText, 'pooling.txt': 'I assign my credits each month, until I stop.\n' },
    settings: (urls) => ({
      peers: { metro: urls.metro, bike: urls.bike },
      wallet: {
        policy: 'policy.txt',
        pooling: { terms: 'pooling.txt', reward: { zh: '每 10 千克换一张地铁票', en: 'A metro ticket per 10 kg' } },
        login: {
          origins: [openId.origin, ledger.url],
          wechat: { url: weChat.url, appid: weChat.appid, secret: weChat.secret },
          oidc: { issuer: openId.issuer, client: openId.client, secret: openId.secret, redirect: openId.redirect },
        },
      },
    }),
  },

  metro: provider('metro-shenzhen@1', 'SZMC'),
  bike: provider('bike-demo@1', 'BIKE'),

  verifier: {
    types: ['activity.attest', 'activity.revoke'],
    scopes: ['samples'],
    files: {},
    settings: () => ({ verdicts: { providers: ['metro', 'bike'], grams_a_person_and_day: 8000, origins: [ledger.url] } }),
  },

  shop: {
    types: [
      ...['offer.close', 'offer.publish', 'offer.restock', 'offer.revise'],
      ...['redemption.confirm', 'redemption.refund', 'redemption.release'],
    ],
    scopes: ['sell', 'refund', 'offers'],
    files: {},
    settings: (urls) => ({ shop: { programme: 'green-points', wallets: { wallet: urls.wallet } } }),
  },
};
