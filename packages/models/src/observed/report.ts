// Reports a violated rule in the form that the other engines use.

import { join, relative } from 'node:path';
import {
  type DivergenceReport,
  type EventReport,
  eventReport,
  type MismatchReport,
  type RuleReport,
} from '@synod/conformance/internal';
import { readModuleText } from '@synod/tla/node';
import type { Project } from '../project.js';
import type { Failure, Line, MergeResult } from './merge.js';
import type { ObservedSpecification } from './monitor.js';

/** @param counts the number of lines in each lane, if it is known */
export async function divergenceReport(
  { cursors, matched, failures }: MergeResult,
  counts: readonly number[],
  { name, rules }: ObservedSpecification,
  { specs }: Project,
): Promise<DivergenceReport> {
  const path = join(specs, `${name}.tla`);
  const moduleLines = ((await readModuleText(path)) ?? '').split('\n');
  const mismatch = ({ cursor, line, violation: { rule, explain } }: Failure): MismatchReport => ({
    event: lineReport(line, cursor.server),
    kind: 'action',
    message: explain().message,
    conjuncts: [
      {
        text: rule,
        file: relative(process.cwd(), path),
        line: moduleLines.findIndex((text) => text.startsWith(`${rule}(`)) + 1,
      },
    ],
    possible: [],
  });
  // The other lines that cannot be taken mostly wait for the first.
  const [first] = failures as readonly [Failure];
  const next = [mismatch(first)];
  const requirement = rules[first.violation.rule] as string;
  return {
    first: lineReport(first.line, first.cursor.server),
    rule: { name: first.violation.rule, requirement, evidence: evidenceOf(first) },
    prefixes: [{ matched, cut: cursors.map(({ taken }) => taken), states: [], stateCount: 1, next }],
    prefixCount: 1,
    lanes: cursors.map(({ server, recent, head, taken }, lane) => {
      const lines = head === undefined ? recent : [...recent, head];
      const earlier = taken - recent.length;
      const later = (counts[lane] ?? 0) - earlier - lines.length;
      return {
        ...(server === undefined ? {} : { process: server }),
        events: lines.map((line) => lineReport(line, server)),
        ...(earlier > 0 ? { earlier } : {}),
        ...(later > 0 ? { later } : {}),
      };
    }),
  };
}

function lineReport({ event, index }: Line, server: string | undefined): EventReport {
  return eventReport(server === undefined ? event : { ...event, process: server }, index, undefined);
}

function evidenceOf({ violation }: Failure): RuleReport['evidence'] {
  return violation
    .explain()
    .evidence.flatMap(([place, note]) =>
      place === undefined ? [] : [{ file: place.file ?? '', line: place.line ?? 0, note }],
    );
}
