import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from 'node:crypto';

export const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
export type Mechanism = (typeof MECHANISMS)[number];

/** The server's reply to a token. `next` takes the client's next token, and is null once the client is authenticated. */
export type SaslStep =
  | { readonly ok: true; readonly reply: string; readonly next: Exchange | null }
  | { readonly ok: false; readonly message: string };

export type Exchange = (token: string) => SaslStep;

/** Kafka's default and minimum number of SCRAM iterations. */
const ITERATIONS = 4096;
const CLIENT_FIRST = /^(n,(?:a=([^,]+))?,)(n=([^,]+),r=([^,]+)(?:,.*)?)$/s;
const CLIENT_FINAL = /^(c=([^,]+),r=([^,]+)(?:,.*)?),p=([^,]+)$/s;
const OTHER_IDENTITY: SaslStep = {
  ok: false,
  message: 'Authentication failed: Client requested an authorization id that is different from username',
};

/** Checks passwords with PLAIN (RFC 4616, PlainSaslServer) and SCRAM (RFC 5802, ScramSaslServer). */
export class SaslUsers {
  readonly #passwords: ReadonlyMap<string, string>;
  readonly #saltedPasswords = new Map<string, Buffer>();
  readonly #salt = randomBytes(24);

  constructor(passwords: Readonly<Record<string, string>>) {
    this.#passwords = new Map(Object.entries(passwords));
  }

  startExchange(mechanism: Mechanism): Exchange {
    return (token) => (mechanism === 'PLAIN' ? this.#plain(token) : this.#scram(mechanism, token));
  }

  #plain(token: string): SaslStep {
    const [identity, user = '', given = '', ...rest] = token.split('\0');
    const password = this.#passwords.get(user);
    if (password === undefined || rest.length > 0 || !isSameSecret(given, password))
      return { ok: false, message: 'Authentication failed: Invalid username or password' };
    return identity === '' || identity === user ? { ok: true, reply: '', next: null } : OTHER_IDENTITY;
  }

  #scram(mechanism: Mechanism, clientFirst: string): SaslStep {
    const failure: SaslStep = {
      ok: false,
      message: `Authentication failed during authentication due to invalid credentials with SASL mechanism ${mechanism}`,
    };
    const [, header = '', identity, bare, name = '', clientNonce] = CLIENT_FIRST.exec(clientFirst) ?? [];
    const hash = mechanism === 'SCRAM-SHA-256' ? 'sha256' : 'sha512';
    const salted = this.#saltedPassword(name.replaceAll('=2C', ',').replaceAll('=3D', '='), hash);
    if (salted === null) return failure;
    if (identity !== undefined && identity !== name) return OTHER_IDENTITY;
    const nonce = `${clientNonce}${randomBytes(18).toString('hex')}`;
    const serverFirst = `r=${nonce},s=${this.#salt.toString('base64')},i=${ITERATIONS}`;
    const hmac = (key: Buffer, text: string): Buffer => createHmac(hash, key).update(text).digest();
    const next: Exchange = (clientFinal) => {
      const [, withoutProof, binding, sentNonce = '', proof = ''] = CLIENT_FINAL.exec(clientFinal) ?? [];
      // Older versions of librdkafka put their own nonce in front once more.
      if (binding !== Buffer.from(header).toString('base64') || !sentNonce.endsWith(nonce)) return failure;
      const transcript = `${bare},${serverFirst},${withoutProof}`;
      const clientKey = hmac(salted, 'Client Key');
      const signature = hmac(createHash(hash).update(clientKey).digest(), transcript);
      const expected = clientKey.map((byte, i) => byte ^ signature.readUint8(i));
      if (!isSameSecret(Buffer.from(proof, 'base64'), expected)) return failure;
      return { ok: true, reply: `v=${hmac(hmac(salted, 'Server Key'), transcript).toString('base64')}`, next: null };
    };
    return { ok: true, reply: serverFirst, next };
  }

  /** Returns null for an unknown user. Each key is derived once, because that takes milliseconds. */
  #saltedPassword(user: string, hash: 'sha256' | 'sha512'): Buffer | null {
    const password = this.#passwords.get(user);
    if (password === undefined) return null;
    const key = `${hash} ${user}`;
    const salted =
      this.#saltedPasswords.get(key) ?? pbkdf2Sync(password, this.#salt, ITERATIONS, hash === 'sha256' ? 32 : 64, hash);
    this.#saltedPasswords.set(key, salted);
    return salted;
  }
}

/** Compares two secrets in a time that does not depend on where they differ. */
export function isSameSecret(a: string | Uint8Array, b: string | Uint8Array): boolean {
  return timingSafeEqual(createHash('sha256').update(a).digest(), createHash('sha256').update(b).digest());
}
