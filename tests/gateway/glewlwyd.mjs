// Debian's Glewlwyd as an OpenID provider, with its own database in the tests' folder and one client.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import fs from 'node:fs';
import { request, until } from './http.mjs';
import { folder, fresh, isAlive, launch, port, run } from './machine.mjs';

const schema = '/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3';

export async function startGlewlwyd(redirect) {
  const at = port();
  const [base, client, secret] = [`http://127.0.0.1:${at}`, 'wallet', fresh()];
  const issuer = `${base}/api/oidc`;
  await run('sqlite3', ['glewlwyd.sqlite'], { input: `BEGIN;\n${fs.readFileSync(schema, 'utf8')}\nCOMMIT;` });
  fs.writeFileSync(`${folder}/glewlwyd.conf`, `
    port = ${at}
    bind_address = "127.0.0.1"
    external_url = "${base}"
    login_url = "login.html"
    api_prefix = "api"
    log_mode = "console"
    log_level = "ERROR"
    cookie_secure = 0
    user_module_path = "/usr/lib/glewlwyd/user"
    client_module_path = "/usr/lib/glewlwyd/client"
    user_auth_scheme_module_path = "/usr/lib/glewlwyd/scheme"
    plugin_module_path = "/usr/lib/glewlwyd/plugin"
    database = { type = "sqlite3"; path = "${folder}/glewlwyd.sqlite"; }
  `);
  const server = launch('glewlwyd', ['--config-file=glewlwyd.conf']);
  await until(async () => {
    assert.ok(isAlive(server), server.output);
    return (await request(`${base}/config`)).status;
  });

  async function api(path, body, cookie, method) {
    const reply = await request(`${base}/api/${path}`, { method, body, headers: cookie ? { cookie } : {} });
    assert.equal(reply.status, 200, `${path}: ${reply.text}\n${server.output}`);
    return reply;
  }
  // The schema creates this user.
  const cookie = (await api('auth/', { username: 'admin', password: 'password' })).headers['set-cookie'][0].split(';')[0];
  const pem = { publicKeyEncoding: { type: 'spki', format: 'pem' }, privateKeyEncoding: { type: 'pkcs8', format: 'pem' } };
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256', ...pem });
  const parameters = {
    ...{ iss: issuer, 'jwt-type': 'ecdsa', 'jwt-key-size': '256', key: privateKey, cert: publicKey },
    ...{ 'auth-type-code-enabled': true, 'pkce-allowed': true, 'subject-type': 'public', 'allowed-scope': ['openid'] },
    ...{ 'access-token-duration': 3600, 'refresh-token-duration': 3600, 'code-duration': 600 },
  };
  await api('mod/plugin/', { module: 'oidc', name: 'oidc', display_name: 'OpenID', parameters }, cookie);
  await api('client/', {
    ...{ client_id: client, confidential: true, client_secret: secret, enabled: true, scope: [] },
    ...{ redirect_uri: [redirect], authorization_type: ['code'], token_endpoint_auth_method: ['client_secret_basic'] },
  }, cookie);
  await api('user/admin', { username: 'admin', enabled: true, scope: ['g_admin', 'openid'] }, cookie, 'PUT');
  await api(`auth/grant/${client}`, { scope: 'openid' }, cookie, 'PUT');

  return {
    settings: { issuer, client, secret },
    stop: () => (server.kill('SIGKILL'), server.ended),
    /** Acts as the browser of its one user, who has a session. Returns the URL to which it is sent back. */
    async authorize(start) {
      const visit = async (url) => (await request(url, { headers: { cookie } })).headers.location;
      const loginPage = new URL(await visit(start));
      return visit(`${loginPage.searchParams.get('callback_url')}&g_continue`);
    },
  };
}
