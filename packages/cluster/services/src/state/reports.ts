import { createHash } from 'node:crypto';
import {
  type ContentDigest,
  decodeCheckEntry,
  type Entry,
  isReport,
  type MemberReport,
  type UnorderedDigests,
} from '../protocol/entry.js';
import { firstVersion } from './application.js';
import { type Digests, isSame, isSameByContentOnly } from './equality.js';

/** A member's digests at a checkpoint. Releases up to 1.0.0 report only the legacy ones. */
export interface Report extends Omit<MemberReport, 'type'> {
  readonly isLegacy: boolean;
  readonly content?: ContentDigest;
}

/** Returns a `decodeCheckEntry` that completes each report with the unordered digests before it. */
export function createCheckDecoder(): typeof decodeCheckEntry {
  const latest = new Map<number, UnorderedDigests & { readonly checkpoint: number }>();
  return (bytes) => {
    const entry = decodeCheckEntry(bytes);
    if (entry?.type === 'unordered-digests') latest.set(entry.member, entry);
    if (!isReport(entry)) return entry;
    const unordered = latest.get(entry.member);
    return unordered?.checkpoint === entry.checkpoint ? { ...entry, unordered } : entry;
  };
}

/** Whether results are known to differ at most in the order of their keys. */
export function areEquivalent(
  a: Pick<Report, 'unordered'>,
  b: Pick<Report, 'unordered'>,
  span: keyof UnorderedDigests = 'recent',
): boolean {
  return a.unordered !== undefined && a.unordered[span] === b.unordered?.[span];
}

export function reportIn(entry: Entry): Report | undefined {
  if (isReport(entry)) return { ...entry, isLegacy: false };
  if (entry.type !== 'digest' && entry.type !== 'copy-digest') return undefined;
  return {
    isLegacy: true,
    member: entry.member,
    checkpoint: entry.checkpoint,
    version: firstVersion,
    supported: firstVersion,
    legacyResults: entry.results,
    legacyState: entry.state,
    origins: entry.type === 'copy-digest' ? entry.origins : [],
  };
}

/** The same report, for members of releases up to 1.0.0. */
export function toLegacyEntry({ member, checkpoint, legacyResults, legacyState, origins }: Report): Entry {
  const report = { member, checkpoint, results: legacyResults, state: legacyState };
  return origins.length === 0 ? { type: 'digest', ...report } : { type: 'copy-digest', ...report, origins };
}

/** A report's digest of results, of the kind that all reports at its checkpoint have. */
export function comparableResults(report: Report, all: readonly Report[]): number | undefined {
  const first = all.find((other) => areEquivalent(report, other)) ?? report;
  return all.every(({ results }) => results !== undefined) ? first.results : first.legacyResults;
}

/**
 * A number that identifies a report's state among all reports at its checkpoint, or undefined if the report is no evidence.
 * A legacy digest also covers the wording of all errors, so a different one means nothing if that wording may differ.
 */
export function comparableState(
  report: Report,
  all: readonly Report[],
  hasFixedWording: boolean,
): number | undefined {
  const { isLegacy, legacyState, legacyResults } = report;
  if (!isLegacy || legacyState === undefined) return identifyState(report, all);
  const twin = all.find((other) => !other.isLegacy && other.legacyState === legacyState);
  if (twin !== undefined) return identifyState(twin, all);
  const hasMissedSwitch = all.some(({ version }) => version > report.version);
  const isEvidence =
    hasFixedWording || hasMissedSwitch || all.every((other) => other.legacyResults === legacyResults);
  return isEvidence ? 2 ** 32 + legacyState : undefined;
}

function identifyState(report: Report, all: readonly Report[]): number | undefined {
  if (report.state === undefined) return undefined;
  const stated = all.filter(({ state }) => state !== undefined);
  // During a deployment, the members with the most tolerant digest stand for all whose state equals theirs.
  const tolerance = Math.max(...stated.map(toleranceOf));
  const leading = stated.filter((other) => toleranceOf(other) === tolerance);
  const twin = leading.find((other) => hasSameState(report, other));
  if (twin === undefined && !leading.every((other) => isComparable(other, report))) return undefined;
  return (twin ? leading : stated).find((other) => hasSameState(twin ?? report, other))?.state;
}

function toleranceOf({ content }: Report): number {
  return content === undefined ? 0 : 1 + Number(content.isOwn);
}

function digestsOf({ state = 0, content }: Report): Digests {
  return { digest: state, content: content?.digest };
}

function hasSameState(a: Report, b: Report): boolean {
  return isSame(digestsOf(a), digestsOf(b));
}

export function differInKeyOrder(a: Report, b: Report): boolean {
  return a.content?.isOwn === false && isSameByContentOnly(digestsOf(a), digestsOf(b));
}

/**
 * Whether a report can be compared with that of a member which lacks its kind of digest. Other bytes may still be the
 * same state, so they count only if the results differ too.
 */
export function isComparable(report: Report, other: Report): boolean {
  if (report.content?.digest === undefined || report.state === other.state) return true;
  return report.legacyResults !== other.legacyResults && !areEquivalent(report, other, 'total');
}

/**
 * The number that identifies a member in entries. It depends only on the id, because the membership may change after an
 * entry is proposed. Earlier releases use the member's index in the sorted ids, which is always below
 * `minMemberNumber`.
 */
export function memberNumber(id: string): number {
  return minMemberNumber + (createHash('sha256').update(id).digest().readUIntBE(0, 6) % minMemberNumber);
}

const minMemberNumber = 2 ** 47;

/** The number of checkpoints to retain. Many pass while the digest of a large state is computed. */
export const maxCheckpoints = 1024;
