import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { statSync } from 'node:fs';
import { isIP } from 'node:net';
import { dirname, resolve } from 'node:path';
import {
  type ConnectionOptions,
  checkServerIdentity,
  createSecureContext,
  type PeerCertificate,
  type SecureContext,
  type SecureContextOptions,
  type TLSSocket,
} from 'node:tls';
import { namesOf } from '@synod/options';
import { rejectUnknownOptions } from '../../config/check-options.js';
import { readAtMost } from '../../config/json-file.js';
import { RuntimeError } from '../../error.js';
import type { Address } from '../address.js';
import type { Log, LogLine } from '../logging.js';
import { chainProblem, chainsToAuthority, isRoot, TrustedConnections } from './trust.js';

/**
 * The PEM files with which a member or client authenticates. They are reloaded when they change: new connections use
 * the new files, and open ones are closed if the certificate at their other end is no longer trusted.
 */
export interface TlsFiles {
  /** The trusted CA certificates, which are the same on all machines. */
  readonly ca: string;
  /** The certificate, followed by any intermediate certificates. */
  readonly cert: string;
  /** The certificate's private key, unencrypted (no passphrase). */
  readonly key: string;
}

const fileNames = namesOf<TlsFiles>()('ca cert key');

/** Resolves the paths relative to the directory of the configuration file. */
export function resolveTlsPaths(file: string, { ca, cert, key }: TlsFiles): TlsFiles {
  const from = (path: string): string => resolve(dirname(file), path);
  return { ca: from(ca), cert: from(cert), key: from(key) };
}

/** The TLS file paths for one member or client, with its ID substituted for `{id}`. */
export function tlsFilesFor(id: string, { ca, cert, key }: TlsFiles): TlsFiles {
  const substitute = (path: string): string => path.replaceAll('{id}', id);
  return { ca: substitute(ca), cert: substitute(cert), key: substitute(key) };
}

/** The validated contents of the files. */
export interface Credentials {
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
  readonly authorities: readonly X509Certificate[];
  /** Set if the CA file lacks the root of the owner's own certificate. */
  readonly warning: string | undefined;
  /** Why a peer with the same CA file would reject the owner's certificate. */
  readonly rejection: string | undefined;
}

/**
 * Returns the current credentials. If the files have become invalid, that is logged once, and the last valid
 * credentials are returned.
 */
export interface CurrentCredentials {
  (): Credentials;
  /** Every connection that uses these credentials must be added after its handshake. */
  readonly connections: TrustedConnections;
}

const maxFileBytes = 1_048_576;

/** The owner of a certificate. */
export interface CertificateOwner {
  /** The member's ID, or undefined for a client. */
  readonly member?: string;
  readonly log?: Log;
}

/**
 * Loads the files, and reloads them whenever they change.
 *
 * @throws RuntimeError `certificate` if they are invalid
 */
export function credentials(files: TlsFiles, owner: CertificateOwner = {}): CurrentCredentials {
  rejectUnknownOptions(files, fileNames, '"tls"');
  const missing = (['ca', 'cert', 'key'] as const).find((name) => (files[name] as unknown) === undefined);
  if (missing !== undefined) {
    const message =
      `The option "tls" is missing "${missing}": ` +
      'members and clients each need a CA certificate, a certificate and a private key.';
    throw new RuntimeError('certificate', message);
  }
  const { member, log = () => undefined } = owner;
  let loadedVersion = fileVersionOf(files);
  let reportedVersion: string | undefined;
  const shared = loadShared(files, owner);
  const reload = (): LogLine => {
    loadedVersion = fileVersionOf(files);
    try {
      for (const file of [files.ca, files.cert]) rejectTruncated(file);
      const loaded = readCredentials(files, member);
      // Not at a start, because the peers may have another CA file.
      if (shared.lastValid.rejection === undefined && loaded.rejection !== undefined)
        throw new Error(`Invalid certificate ${files.cert}: ${loaded.rejection}.`);
      const needsClientAuth = member === undefined || withPeers.has(shared.connections);
      if (needsClientAuth && mayConnect(shared.lastValid) && !mayConnect(loaded))
        throw new Error(`Invalid certificate ${files.cert}: it lacks the extended key usage clientAuth.`);
      adopt(shared, loaded);
      return { level: 'info', event: 'certificates-read', fields: { file: files.cert } };
    } catch (error) {
      const { message, cause } = error as Error;
      // If the process ran out of file descriptors, the files may be valid, so the next connection retries.
      if (isOutOfDescriptors(cause)) loadedVersion = '';
      const detail = `${message} The previous certificates remain in use.`;
      return { level: 'error', event: 'certificates-kept', fields: { detail } };
    }
  };
  const current = (): Credentials => {
    const version = fileVersionOf(files);
    if (version === loadedVersion) return shared.lastValid;
    const outcome = reload();
    if (outcome.level === 'info' || reportedVersion !== version) log(outcome);
    reportedVersion = version;
    return shared.lastValid;
  };
  current.connections = shared.connections;
  if (member === undefined) return current;
  for (const other of memberCredentials) if (other.deref() === undefined) memberCredentials.delete(other);
  memberCredentials.add(new WeakRef(Object.assign(current, { reload })));
  // A member is also a client of its peers, and must not depend on the files being valid when it first needs that.
  clientCache.set(files, current);
  return current;
}

interface SharedCredentials {
  readonly member: string | undefined;
  readonly connections: TrustedConnections;
  lastValid: Credentials;
  log?: Log | undefined;
}

/** The members that have connected to a peer. A cluster of one member works without `clientAuth`. */
const withPeers = new WeakSet<TrustedConnections>();

const sharedCredentials = new WeakMap<TlsFiles, SharedCredentials>();

/**
 * The endpoints of a member share their last valid credentials. An idle endpoint would otherwise miss a renewal, and
 * keep an older certificate than the others if the files then became invalid.
 */
function loadShared(files: TlsFiles, { member, log }: CertificateOwner): SharedCredentials {
  const loaded = readCredentials(files, member);
  const existing = sharedCredentials.get(files);
  const isShared = member !== undefined && existing?.member === member;
  const shared: SharedCredentials = isShared
    ? existing
    : { member, connections: new TrustedConnections(), lastValid: loaded };
  if (member !== undefined) sharedCredentials.set(files, shared);
  shared.log = log ?? shared.log;
  adopt(shared, loaded);
  return shared;
}

/** Uses these credentials from now on, for open connections too. */
function adopt(shared: SharedCredentials, loaded: Credentials): void {
  const { authorities, warning } = loaded;
  shared.lastValid = loaded;
  if (warning !== undefined)
    shared.log?.({ level: 'warn', event: 'root-ca-missing', fields: { detail: warning } });
  const count = shared.connections.trustOnly(authorities);
  if (count > 0) shared.log?.({ level: 'warn', event: 'connections-closed', fields: { count } });
}

/** Held weakly, because the owners are not told when a member stops. */
const memberCredentials = new Set<WeakRef<{ readonly reload: () => LogLine }>>();

/** Reloads the certificates of every endpoint of this process's members, whether or not the files seem to have changed. */
export function reloadCertificates(log: Log): void {
  const outcomes = [...memberCredentials].flatMap((current) => current.deref()?.reload() ?? []);
  if (outcomes.length === 0) log({ level: 'info', event: 'no-certificates', fields: {} });
  // The endpoints of a member share their files.
  for (const line of new Map(outcomes.map((each) => [JSON.stringify(each), each])).values()) log(line);
}

function isOutOfDescriptors(error: unknown): boolean {
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  return code === 'EMFILE' || code === 'ENFILE';
}

/** Loading and validating the files takes several milliseconds, and a client may open many connections. */
const clientCache = new WeakMap<TlsFiles, CurrentCredentials>();

/** The credentials of a client. They are loaded once for all its connections, and again when the files change. */
export function clientCredentials(files: TlsFiles): CurrentCredentials {
  const current = clientCache.get(files) ?? credentials(files);
  clientCache.set(files, current);
  return current;
}

export type TlsConnectOptions = ConnectionOptions & Pick<CurrentCredentials, 'connections'>;

/**
 * TLS options for connecting to a node.
 *
 * @param member the member that the server's certificate must name. A client omits it, and checks the host name instead
 */
export function tlsConnectOptions(
  current: CurrentCredentials,
  address: Address,
  member?: string,
): TlsConnectOptions {
  if (member !== undefined) withPeers.add(current.connections);
  return {
    connections: current.connections,
    secureContext: current().context,
    rejectUnauthorized: true,
    // A proxy may route by SNI.
    ...(isIP(address.host) === 0 ? { servername: address.host } : {}),
    checkServerIdentity: verifyServerCertificate(address, member),
  };
}

/** A version string, built from file metadata, that changes when any of the files is written or replaced. */
function fileVersionOf({ ca, cert, key }: TlsFiles): string {
  const versions = [ca, cert, key].map((file) => {
    try {
      const { ino, size, mtimeMs, ctimeMs } = statSync(file);
      return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code;
    }
  });
  return versions.join();
}

function readCredentials(files: TlsFiles, member: string | undefined): Credentials {
  const authorities = readCertificates(files.ca);
  const [leaf, ...intermediates] = readCertificates(files.cert);
  if (leaf === undefined)
    throw new RuntimeError('certificate', `${files.cert} does not contain a certificate.`);
  const key = readKey(files.key);
  const reject = (problem: string): never => {
    throw new RuntimeError('certificate', `Invalid certificate ${files.cert}: ${problem}.`);
  };
  if (!leaf.checkPrivateKey(key)) reject(`it does not match the private key ${files.key}`);
  if (Date.parse(leaf.validTo) < Date.now()) reject(`it expired on ${leaf.validTo}`);
  if (Date.parse(leaf.validFrom) > Date.now()) reject(`it is not valid until ${leaf.validFrom}`);
  const problem = member === undefined ? undefined : checkMemberCertificate(leaf, member);
  if (problem !== undefined) reject(problem);
  // Peers would otherwise reject the certificate, with no local explanation.
  if (!chainsToAuthority(leaf, intermediates, authorities))
    reject(`it is not signed by any certificate authority in ${files.ca}`);
  const rejection = chainProblem(leaf, authorities, intermediates);
  const roots = authorities.filter(isRoot);
  const missingRoot =
    `${files.ca} lacks the self-signed root CA of ${files.cert}, and an intermediate CA alone is not trusted. ` +
    'Append the root certificate, and any intermediate ones below it, to that file ("ca").';
  if (roots.length === 0) throw new RuntimeError('certificate', missingRoot);
  // Another root is enough if it has signed the certificates at the other ends, so that is only a warning.
  const hasOwnRoot = chainsToAuthority(leaf, [...intermediates, ...authorities], roots);
  const warning = hasOwnRoot ? undefined : missingRoot;
  const options: SecureContextOptions = {
    ca: authorities.map(String),
    cert: [leaf, ...intermediates].map(String).join(''),
    key: key.export({ type: 'pkcs8', format: 'pem' }),
    minVersion: 'TLSv1.3',
  };
  return { options, context: createSecureContext(options), authorities, warning, rejection };
}

function readCertificates(file: string): X509Certificate[] {
  const blocks = readText(file).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  if (blocks === null) throw new RuntimeError('certificate', `${file} does not contain a PEM certificate.`);
  return blocks.map((block) => parsePem(file, () => new X509Certificate(block)));
}

/** A bundle that is cut off in its second certificate would otherwise load without that certificate. */
function rejectTruncated(file: string): void {
  const rest =
    readText(file)
      .split(/-----END [^-]+-----/)
      .at(-1)
      ?.trim() ?? '';
  const begin = '-----BEGIN';
  if (rest.includes(begin) || (rest !== '' && begin.startsWith(rest)))
    throw new RuntimeError('certificate', `${file} ends in the middle of a certificate.`);
}

function readKey(file: string): KeyObject {
  const text = readText(file);
  if (/ENCRYPTED/.test(text)) {
    const message =
      `The private key ${file} is encrypted. ` +
      'Remove its passphrase, and make the file readable only by its owner.';
    throw new RuntimeError('certificate', message);
  }
  return parsePem(file, () => createPrivateKey(text));
}

function parsePem<T>(file: string, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    const detail = (cause as Error).message;
    throw new RuntimeError('certificate', `${file} is corrupt or in the wrong format: ${detail}.`, { cause });
  }
}

function readText(file: string): string {
  try {
    return readAtMost(file, maxFileBytes);
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const detail = code === 'ENOENT' ? 'no such file' : message;
    throw new RuntimeError('certificate', `Cannot read ${file}: ${detail}.`, { cause });
  }
}

/**
 * The extended key usage (serverAuth) that distinguishes members from clients. The CA grants it only to members, so a
 * client's certificate cannot impersonate a member, whatever its name.
 */
const serverAuthOid = '1.3.6.1.5.5.7.3.1';
const clientAuthOid = '1.3.6.1.5.5.7.3.2';

/**
 * Checks that a certificate identifies this member, and returns the problem if not. In all error messages in this
 * module, "it" is the certificate.
 */
export function checkMemberCertificate(
  certificate: X509Certificate | undefined,
  member: string,
): string | undefined {
  if (certificate === undefined) return 'no certificate was presented';
  const problem = checkKeyUsage(certificate);
  if (problem !== undefined) return problem;
  const name = certificate.checkHost(member, { subject: 'always', wildcards: false });
  // Host names are compared case-insensitively, but member IDs are case-sensitive.
  return name === member ? undefined : `it is valid for ${formatNames(certificate)}, not for "${member}"`;
}

/** Verifies the certificate of a connecting client or peer. Returns the problem, or undefined if it is accepted. */
export function clientCertificateProblem(socket: TLSSocket): string | undefined {
  // Node reports a resumed session as authorized, even if it started without a certificate.
  if (socket.getPeerX509Certificate() === undefined) return 'no certificate was presented';
  return socket.authorized ? undefined : describeVerifyError(String(socket.authorizationError));
}

/** Verifies the server's certificate. It must name `member` if given, and the dialled host otherwise. */
function verifyServerCertificate(
  { host }: Address,
  member: string | undefined,
): Exclude<ConnectionOptions['checkServerIdentity'], undefined> {
  return (_name, peerCertificate) => {
    const certificate = new X509Certificate(peerCertificate.raw);
    const problem =
      member === undefined
        ? (checkKeyUsage(certificate) ?? checkHost(certificate, peerCertificate, host))
        : checkMemberCertificate(certificate, member);
    return problem === undefined ? undefined : Object.assign(new Error(problem), { code: wrongNameCode });
  };
}

/** Classifies a connection error, and returns undefined if it is unrelated to TLS. */
export function tlsFailure({
  code = '',
  message,
}: NodeJS.ErrnoException): { readonly code: 'tls' | 'certificate'; readonly detail: string } | undefined {
  if (code === wrongNameCode) return { code: 'certificate', detail: message };
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'EPROTO')
    return { code: 'tls', detail: 'the server does not use TLS' };
  if (code.startsWith('ERR_SSL_')) return { code: 'tls', detail: message };
  return /CERT|ISSUER|PURPOSE|SIGNATURE|CRL/.test(code)
    ? { code: 'certificate', detail: describeVerifyError(code) }
    : undefined;
}

const wrongNameCode = 'ERR_TLS_CERT_ALTNAME_INVALID';

function checkHost(
  certificate: X509Certificate,
  peerCertificate: PeerCertificate,
  host: string,
): string | undefined {
  return checkServerIdentity(host, peerCertificate) === undefined
    ? undefined
    : `it is valid for ${formatNames(certificate)}, not for host "${host}"`;
}

function mayConnect({ options }: Credentials): boolean {
  const keyUsage = new X509Certificate(options.cert as string).keyUsage as readonly string[] | undefined;
  return keyUsage?.includes(clientAuthOid) !== false;
}

function checkKeyUsage({ keyUsage }: X509Certificate): string | undefined {
  // Node's types wrongly declare the list as always present.
  return (keyUsage as readonly string[] | undefined)?.includes(serverAuthOid) === true
    ? undefined
    : 'it is a client certificate; a member certificate needs the extended key usage serverAuth';
}

function formatNames({ subject, subjectAltName }: X509Certificate): string {
  const all = [subject, subjectAltName].flatMap(
    (name: string | undefined) => name?.replaceAll('\n', ', ') ?? [],
  );
  return all.length === 0 ? 'no name' : all.join(', ');
}

function describeVerifyError(code: string): string {
  switch (code) {
    case 'CERT_HAS_EXPIRED':
      return 'it has expired';
    case 'CERT_NOT_YET_VALID':
      return 'it is not yet valid; check the clocks on both machines';
    case 'INVALID_PURPOSE':
      return 'its extended key usage does not allow this purpose';
    default:
      return `it is not signed by a trusted certificate authority (${code})`;
  }
}
