import { createHash } from 'node:crypto';
import { decodeCheckEntry, type Entry, type MemberReport, type UnorderedDigests } from '../protocol/entry.js';
import { firstVersion } from './application.js';

/** A member's digests at a checkpoint. Releases up to 1.0.0 report only the legacy ones. */
export interface Report extends Omit<MemberReport, 'type'> {
  readonly isLegacy: boolean;
}

/** Returns a `decodeCheckEntry` that completes each report with the unordered digests before it. */
export function createCheckDecoder(): typeof decodeCheckEntry {
  const latest = new Map<number, UnorderedDigests & { readonly checkpoint: number }>();
  return (bytes) => {
    const entry = decodeCheckEntry(bytes);
    if (entry?.type === 'unordered-digests') latest.set(entry.member, entry);
    if (entry?.type !== 'report') return entry;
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
  if (entry.type === 'report') return { ...entry, isLegacy: false };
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
  const { isLegacy, state, legacyState, legacyResults } = report;
  if (!isLegacy || legacyState === undefined) return state;
  const twin = all.find((other) => !other.isLegacy && other.legacyState === legacyState);
  if (twin !== undefined) return twin.state;
  const hasMissedSwitch = all.some(({ version }) => version > report.version);
  const isEvidence =
    hasFixedWording || hasMissedSwitch || all.every((other) => other.legacyResults === legacyResults);
  return isEvidence ? 2 ** 32 + legacyState : undefined;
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
