// Decides whether a violation stands although a malformed line ended the reading.

import { formatError, type InputError } from '@synod/tla';
import type { Failure } from './merge.js';

/** Two lines that break one of these conflict whoever the voters are, and whatever lies between them. */
const selfEvidentRules: ReadonlySet<string> = new Set(['TermNeverDecreases', 'OneVotePerTerm', 'Agreement']);

export interface Knowledge {
  readonly statesVoters: boolean;
  /** Whether the lines that were read are the start of each server's lines. */
  readonly isGapless: boolean;
  /** Whether every unread line happened after those that were read. */
  readonly isTotal: boolean;
}

export function isCertain({ rule, isFinal }: Failure, known: Knowledge): boolean {
  if (isFinal && selfEvidentRules.has(rule)) return true;
  return known.statesVoters && known.isGapless && (isFinal || known.isTotal);
}

export function unreadWarning(malformed: InputError): string {
  return `${formatError(malformed)} The lines from there on were not checked.`;
}
