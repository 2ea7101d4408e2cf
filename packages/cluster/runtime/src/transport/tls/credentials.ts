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
import { refuseUnknown } from '../../config/check-options.js';
import { readAtMost } from '../../config/read-json-file.js';
import { RuntimeError } from '../../runtime-error.js';
import type { Address, Log } from '../transport.js';

/**
 * The files with which a member or a client proves who it is, as PEM. They are read again when they change: the next
 * connection uses the new ones, and those that are open go on.
 */
export interface TlsFiles {
  /** The certificates of the authorities that are trusted: the same on all machines. */
  readonly ca: string;
  /** The own certificate. Those of intermediate authorities follow it, if there are any. */
  readonly cert: string;
  /** The private key of the own certificate, without a password. */
  readonly key: string;
}

const fileNames = namesOf<TlsFiles>()('ca cert key');

/** The same files, for a configuration that was read from `file`: their paths begin at its folder. */
export function pathsFrom(file: string, { ca, cert, key }: TlsFiles): TlsFiles {
  const from = (path: string): string => resolve(dirname(file), path);
  return { ca: from(ca), cert: from(cert), key: from(key) };
}

/** The files of one member or client, whose name takes the place of `{id}`. */
export function filesFor(id: string, { ca, cert, key }: TlsFiles): TlsFiles {
  const filled = (path: string): string => path.replaceAll('{id}', id);
  return { ca: filled(ca), cert: filled(cert), key: filled(key) };
}

/** The contents of the files, checked. */
export interface Credentials {
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
}

/** Returns what the files have now. If it cannot be used, that is logged once, and the last that could be is returned. */
export type CurrentCredentials = () => Credentials;

const longestFile = 1_048_576;

/** Whose certificate it is. */
export interface Owner {
  /** The id of the member; none for a client. */
  readonly member?: string;
  readonly log?: Log;
}

/** Reads the files, and again whenever they have changed. @throws RuntimeError `certificate` if they cannot be used */
export function credentials(
  files: TlsFiles,
  { member, log = () => undefined }: Owner = {},
): CurrentCredentials {
  refuseUnknown(files, fileNames, 'The option "tls"');
  const missing = (['ca', 'cert', 'key'] as const).find((name) => (files[name] as unknown) === undefined);
  if (missing !== undefined) {
    const message = `The option "tls" lacks "${missing}": members and clients each need a CA, a certificate and its key.`;
    throw new RuntimeError('certificate', message);
  }
  let seen = stampOf(files);
  let reported: string | undefined;
  let read = readCredentials(files, member);
  return () => {
    const now = stampOf(files);
    if (now === seen) return read;
    seen = now;
    try {
      read = readCredentials(files, member);
      log({ level: 'info', event: 'certificates-read', fields: { file: files.cert } });
    } catch (error) {
      const { message, cause } = error as Error;
      // The files may be fine, so the next connection tries again.
      if (lacksDescriptors(cause)) seen = '';
      if (reported !== now) {
        const detail = `${message} The old certificates stay in use.`;
        log({ level: 'error', event: 'certificates-kept', fields: { detail } });
      }
      reported = now;
    }
    return read;
  };
}

function lacksDescriptors(error: unknown): boolean {
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  return code === 'EMFILE' || code === 'ENFILE';
}

/** To read and check the files takes some milliseconds, and a program may have many connections. */
const ofClients = new WeakMap<TlsFiles, CurrentCredentials>();

/** The credentials of a client. They are read once for all its connections, and again when the files change. */
export function clientCredentials(files: TlsFiles): CurrentCredentials {
  const known = ofClients.get(files) ?? credentials(files);
  ofClients.set(files, known);
  return known;
}

/** Options for calling a node. @param member the one that must answer; for a client, whoever has the name of the host */
export function callOptions(
  current: CurrentCredentials,
  address: Address,
  member?: string,
): ConnectionOptions {
  return {
    secureContext: current().context,
    rejectUnauthorized: true,
    // A router may choose the machine by it.
    ...(isIP(address.host) === 0 ? { servername: address.host } : {}),
    checkServerIdentity: answererCheck(address, member),
  };
}

/** It differs once any of the files was written or replaced. */
function stampOf({ ca, cert, key }: TlsFiles): string {
  const stamps = [ca, cert, key].map((file) => {
    try {
      const { ino, size, mtimeMs, ctimeMs } = statSync(file);
      return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code;
    }
  });
  return stamps.join();
}

function readCredentials(files: TlsFiles, member: string | undefined): Credentials {
  const authorities = certificatesIn(files.ca);
  const [own, ...between] = certificatesIn(files.cert);
  if (own === undefined) throw new RuntimeError('certificate', `${files.cert} has no certificate.`);
  const key = keyIn(files.key);
  const refuse = (problem: string): never => {
    throw new RuntimeError('certificate', `The certificate ${files.cert} cannot be used: ${problem}.`);
  };
  if (!own.checkPrivateKey(key)) refuse(`${files.key} is the key of another one`);
  if (Date.parse(own.validTo) < Date.now()) refuse(`it ended on ${own.validTo}`);
  if (Date.parse(own.validFrom) > Date.now()) refuse(`it begins on ${own.validFrom}`);
  const problem = member === undefined ? undefined : memberProblem(own, member);
  if (problem !== undefined) refuse(problem);
  if (!isIssued(own, between, authorities)) refuse(`no authority in ${files.ca} has issued it`);
  const options: SecureContextOptions = {
    ca: authorities.map(String),
    cert: [own, ...between].map(String).join(''),
    key: key.export({ type: 'pkcs8', format: 'pem' }),
    minVersion: 'TLSv1.3',
  };
  return { options, context: createSecureContext(options) };
}

/** Whether a chain leads to an authority. Others would refuse the certificate otherwise, and nobody would say why. */
function isIssued(
  certificate: X509Certificate,
  between: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): boolean {
  const isBy = (issuer: X509Certificate): boolean =>
    certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
  return (
    authorities.some(isBy) ||
    between.some((next, at) => isBy(next) && isIssued(next, between.toSpliced(at, 1), authorities))
  );
}

function certificatesIn(file: string): readonly X509Certificate[] {
  const blocks = textOf(file).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  if (blocks === null) throw new RuntimeError('certificate', `${file} has no certificate in the format PEM.`);
  return blocks.map((block) => parsed(file, () => new X509Certificate(block)));
}

function keyIn(file: string): KeyObject {
  const text = textOf(file);
  if (/ENCRYPTED/.test(text)) {
    const message = `The key ${file} has a password: write it without one, in a file that only its user can read.`;
    throw new RuntimeError('certificate', message);
  }
  return parsed(file, () => createPrivateKey(text));
}

function parsed<T>(file: string, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    const detail = (cause as Error).message;
    throw new RuntimeError('certificate', `${file} is damaged, or something else: ${detail}.`, { cause });
  }
}

function textOf(file: string): string {
  try {
    return readAtMost(file, longestFile);
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const detail = code === 'ENOENT' ? 'there is no such file' : message;
    throw new RuntimeError('certificate', `${file} cannot be read: ${detail}.`, { cause });
  }
}

/**
 * The extended key usage that tells members from clients. An authority gives it to members only, so a client's
 * certificate does not make a member, whatever name it has.
 */
const serverUse = '1.3.6.1.5.5.7.3.1';

/**
 * The reason for which a certificate does not make its owner this member; undefined if it does. In all reasons of this
 * file, "it" is the certificate.
 */
export function memberProblem(certificate: X509Certificate | undefined, member: string): string | undefined {
  if (certificate === undefined) return 'there is none';
  const problem = useProblem(certificate);
  if (problem !== undefined) return problem;
  const name = certificate.checkHost(member, { subject: 'always', wildcards: false });
  // Host names are compared without regard to case, and ids of members are not.
  return name === member ? undefined : `it does not name "${member}", but ${names(certificate)}`;
}

/** Says why the certificate of a caller is not accepted. Undefined if it is. */
export function callerProblem(socket: TLSSocket): string | undefined {
  // Node reports a session that is resumed as authorized, even if it began without a certificate.
  if (socket.getPeerX509Certificate() === undefined) return 'there is none';
  return socket.authorized ? undefined : verifyProblem(String(socket.authorizationError));
}

/**
 * Checks the certificate of the one who answers a call: it must name the member, or if none is expected the host that was
 * called.
 */
function answererCheck(
  { host }: Address,
  member: string | undefined,
): Exclude<ConnectionOptions['checkServerIdentity'], undefined> {
  return (_name, given) => {
    const certificate = new X509Certificate(given.raw);
    const problem =
      member === undefined
        ? (useProblem(certificate) ?? hostProblem(certificate, given, host))
        : memberProblem(certificate, member);
    return problem === undefined ? undefined : Object.assign(new Error(problem), { code: wrongName });
  };
}

/** The failure of a call over TLS; undefined if it has nothing to do with TLS. */
export function tlsFailure({
  code = '',
  message,
}: NodeJS.ErrnoException): { readonly code: 'tls' | 'certificate'; readonly detail: string } | undefined {
  if (code === wrongName) return { code: 'certificate', detail: message };
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'EPROTO')
    return { code: 'tls', detail: 'it does not talk TLS' };
  if (code.startsWith('ERR_SSL_')) return { code: 'tls', detail: message };
  return /CERT|ISSUER|PURPOSE|SIGNATURE|CRL/.test(code)
    ? { code: 'certificate', detail: verifyProblem(code) }
    : undefined;
}

const wrongName = 'ERR_TLS_CERT_ALTNAME_INVALID';

function hostProblem(certificate: X509Certificate, given: PeerCertificate, host: string): string | undefined {
  return checkServerIdentity(host, given) === undefined
    ? undefined
    : `it does not name the host "${host}", but ${names(certificate)}`;
}

function useProblem({ keyUsage }: X509Certificate): string | undefined {
  // Node's types say that there always is a list.
  return (keyUsage as readonly string[] | undefined)?.includes(serverUse) === true
    ? undefined
    : "it is a client's: a member's has the extended key usage serverAuth";
}

function names({ subject, subjectAltName }: X509Certificate): string {
  const all = [subject, subjectAltName].flatMap(
    (name: string | undefined) => name?.replaceAll('\n', ', ') ?? [],
  );
  return all.length === 0 ? 'nobody' : all.join(', ');
}

function verifyProblem(code: string): string {
  switch (code) {
    case 'CERT_HAS_EXPIRED':
      return 'it has ended';
    case 'CERT_NOT_YET_VALID':
      return 'it has not begun: compare the clocks of both machines';
    case 'INVALID_PURPOSE':
      return 'its extended key usage is for something else';
    default:
      return `no authority that is trusted here has issued it (${code})`;
  }
}
