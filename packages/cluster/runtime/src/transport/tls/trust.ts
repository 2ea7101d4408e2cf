import { X509Certificate } from 'node:crypto';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';

/** Whether a certificate is self-signed. Node accepts only a chain that ends in such a CA certificate. */
export function isRoot(certificate: X509Certificate): boolean {
  return certificate.subject === certificate.issuer || certificate.checkIssued(certificate);
}

/** Whether a chain of signatures leads from a certificate to one of the authorities. */
export function chainsToAuthority(
  certificate: X509Certificate,
  intermediates: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): boolean {
  const isIssuedBy = (issuer: X509Certificate): boolean =>
    certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
  return (
    authorities.some(isIssuedBy) ||
    intermediates.some(
      (next, i) => isIssuedBy(next) && chainsToAuthority(next, intermediates.toSpliced(i, 1), authorities),
    )
  );
}

const isCurrent = ({ validFrom, validTo }: X509Certificate): boolean =>
  Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo);

/** Why OpenSSL would reject a chain. It tries only the first matching issuer, and within a file prefers current ones. */
export function chainProblem(subject: X509Certificate, ...files: X509Certificate[][]): string | undefined {
  const candidates = files.flatMap((cas) => [...cas.filter(isCurrent), ...cas]);
  const issuer = candidates.find((ca) => subject.checkIssued(ca));
  if (issuer === undefined) return undefined;
  const name = `"${issuer.subject.replaceAll('\n', ', ')}"`;
  if (!subject.verify(issuer.publicKey))
    return `two CAs have the name ${name}, and OpenSSL tries only the wrong one, because no key identifier tells them apart. Issue the certificate with "authorityKeyIdentifier=keyid", or give the new CA another name`;
  if (!isCurrent(issuer)) return `its CA ${name} is valid only from ${issuer.validFrom} to ${issuer.validTo}`;
  if (issuer.checkIssued(issuer)) return undefined;
  if (!issuer.ca) return `its issuer ${name} is not a CA, which needs "basicConstraints=CA:TRUE"`;
  return chainProblem(issuer, ...files.map((cas) => cas.filter((ca) => ca !== issuer)));
}

/** The certificate at the other end of a connection. */
interface Remote {
  readonly fingerprint: string;
  readonly raw: Buffer;
  readonly expiresAt: number;
  /** The fingerprints of the last certificate of its chain, and of any others that came from the CA file. */
  readonly anchors: readonly string[];
}

/** The open connections of a member or client. TLS verifies a certificate only once, so a reload must do so again. */
export class TrustedConnections {
  readonly #open = new Map<TLSSocket, Remote>();
  /** The intermediate CAs that connections have presented. A resumed session does not present them again. */
  readonly #intermediates = new Map<string, X509Certificate>();
  #authorities = new Map<string, X509Certificate>();

  /** Tracks a verified connection, or closes it if a reload during its handshake has removed its CA. */
  add(socket: TLSSocket): void {
    // Node's types omit that a closed socket gives null, and a peer without a certificate an empty object.
    const leaf = socket.getPeerCertificate(true) as DetailedPeerCertificate | null;
    if (!socket.authorized || leaf === null || !Object.hasOwn(leaf, 'raw')) return;
    const anchors: string[] = [];
    for (let link = leaf, isLast = false; !isLast; link = link.issuerCertificate) {
      const fingerprint = link.fingerprint256;
      isLast = !Object.hasOwn(link, 'issuerCertificate') || link.issuerCertificate === link;
      if (isLast || this.#authorities.has(fingerprint)) anchors.push(fingerprint);
      else if (link !== leaf) this.#intermediates.set(fingerprint, new X509Certificate(link.raw));
    }
    const expiresAt = Date.parse(leaf.valid_to);
    const remote = { fingerprint: leaf.fingerprint256, raw: leaf.raw, expiresAt, anchors };
    if (!this.#isTrusted(remote)) return void socket.destroy();
    this.#open.set(socket, remote);
    socket.once('close', () => this.#open.delete(socket));
  }

  /** Replaces the authorities, and closes the connections that are no longer trusted. @returns their number */
  trustOnly(authorities: readonly X509Certificate[]): number {
    this.#authorities = new Map(authorities.map((authority) => [authority.fingerprint256, authority]));
    // Thousands of connections may share a certificate, and verifying each would stall the member.
    const remotes = new Map(Array.from(this.#open.values(), (remote) => [remote.fingerprint, remote]));
    for (const [fingerprint, remote] of remotes) if (this.#isTrusted(remote)) remotes.delete(fingerprint);
    const untrusted = [...this.#open].filter(([, { fingerprint }]) => remotes.has(fingerprint));
    for (const [socket] of untrusted) {
      this.#open.delete(socket);
      socket.destroy();
    }
    return untrusted.length;
  }

  #isTrusted({ raw, expiresAt, anchors }: Remote): boolean {
    if (expiresAt < Date.now()) return false;
    if (anchors.every((anchor) => this.#authorities.has(anchor))) return true;
    // A CA certificate may have been reissued with the same key.
    const authorities = [...this.#authorities.values()];
    const intermediates = [...this.#intermediates.values(), ...authorities];
    return chainsToAuthority(new X509Certificate(raw), intermediates, authorities.filter(isRoot));
  }
}
