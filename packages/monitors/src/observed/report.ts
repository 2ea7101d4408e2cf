// Reports a violated rule in the form that the other engines use.

import { join, relative } from 'node:path';
import type { Project } from '@synod/models/internal';
import { readModuleText } from '@synod/tla/node';
import { type DivergenceReport, type EventReport, eventReport } from '@synod/trace-validation/internal';
import type { Failure, Line, MergeResult } from './merge.js';
import type { ObservedSpecification } from './monitor.js';

export async function divergenceReport(
  { cursors, matched }: MergeResult,
  { line, server: rejectedBy, rule, message, evidence }: Failure,
  { name, rules }: ObservedSpecification,
  { specs }: Project,
): Promise<DivergenceReport> {
  const path = join(specs, `${name}.tla`);
  const moduleLines = ((await readModuleText(path)) ?? '').split('\n');
  const definition = moduleLines.findIndex((text) => text.startsWith(`${rule}(`)) + 1;
  const first = lineReport(line, rejectedBy);
  const conjuncts = [{ text: rule, file: relative(process.cwd(), path), line: definition }];
  const next = [{ event: first, kind: 'action', message, conjuncts, possible: [] }] as const;
  return {
    first,
    rule: {
      name: rule,
      requirement: rules[rule] as string,
      evidence: evidence.flatMap(([place, note]) =>
        place === undefined ? [] : [{ file: place.file ?? '', line: place.line ?? 0, note }],
      ),
    },
    prefixes: [{ matched, cut: cursors.map(({ taken }) => taken), states: [], stateCount: 1, next }],
    prefixCount: 1,
    lanes: cursors.map(({ server, recent, head, taken, count = 0 }) => {
      const lines = head === undefined ? recent : [...recent, head];
      const earlier = taken - recent.length;
      const later = count - earlier - lines.length;
      return {
        ...(server === undefined ? {} : { process: server }),
        events: lines.map((shown) => lineReport(shown, server)),
        ...(earlier > 0 ? { earlier } : {}),
        ...(later > 0 ? { later } : {}),
      };
    }),
  };
}

function lineReport({ event, index }: Line, server: string | undefined): EventReport {
  return eventReport(server === undefined ? event : { ...event, process: server }, index, undefined);
}
