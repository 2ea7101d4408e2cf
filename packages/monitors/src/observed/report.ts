// Reports a violated rule in the form that the other engines use.

import { join, relative } from 'node:path';
import type { Project } from '@synod/models/internal';
import { readModuleText } from '@synod/tla/node';
import { type DivergenceReport, type EventReport, eventReport } from '@synod/trace-validation/internal';
import { singlePrefixDivergence } from '../divergence.js';
import { loggingHints } from './logging-hints.js';
import { machineRules } from './machine/rules.js';
import type { Failure, Line, MergeResult } from './merge.js';
import type { ObservedSpecification } from './monitor.js';
import type { Safety } from './safety.js';

export async function divergenceReport(
  { cursors, matched }: MergeResult,
  { line, server: rejectedBy, rule, message, evidence }: Failure,
  { name, rules }: ObservedSpecification,
  safety: Safety,
  { specs }: Project,
): Promise<DivergenceReport> {
  const path = join(specs, `${rule in machineRules ? 'ObservedStateMachine' : name}.tla`);
  const moduleLines = ((await readModuleText(path)) ?? '').split('\n');
  const definition = moduleLines.findIndex((text) => text.startsWith(`${rule}(`)) + 1;
  const first = lineReport(line, rejectedBy);
  const conjuncts = [{ text: rule, file: relative(process.cwd(), path), line: definition }];
  const next = [{ event: first, kind: 'action', message, conjuncts, possible: [] }] as const;
  const lanes = cursors.map(({ server, recent, head, taken, count = 0 }) => {
    const events = (head === undefined ? recent : [...recent, head]).map((shown) =>
      lineReport(shown, server),
    );
    const earlier = taken - recent.length;
    return { process: server, matched: taken, events, earlier, later: count - earlier - events.length };
  });
  return {
    ...singlePrefixDivergence(matched, next, lanes),
    rule: {
      name: rule,
      requirement: rules[rule] as string,
      safety,
      loggingHint: loggingHints[rule] as string,
      evidence: evidence.flatMap(([place, note]) =>
        place === undefined ? [] : [{ file: place.file ?? '', line: place.line ?? 0, note }],
      ),
    },
  };
}

function lineReport({ event, index }: Line, server: string | undefined): EventReport {
  return eventReport(server === undefined ? event : { ...event, process: server }, index, undefined);
}
