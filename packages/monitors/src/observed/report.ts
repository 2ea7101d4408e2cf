// Reports a violated rule in the form that the other engines use.

import { join, relative } from 'node:path';
import type { Project } from '@synod/models/internal';
import { readModuleText } from '@synod/tla/node/internal';
import {
  type DivergenceReport,
  type EventReport,
  eventReport,
  type RuleReport,
} from '@synod/trace-validation/internal';
import { singlePrefixDivergence } from '../divergence.js';
import { loggingHints } from './logging-hints.js';
import { machineRules } from './machine/rules.js';
import type { Failure, Line, MergeResult } from './merge.js';
import type { ObservedSpecification } from './monitor.js';
import type { Safety } from './safety.js';

export async function divergenceReport(
  { cursors, matched }: MergeResult,
  failure: Failure,
  specification: ObservedSpecification,
  safety: Safety,
  { specs }: Project,
): Promise<DivergenceReport> {
  const { line, server: rejectedBy, rule, message } = failure;
  const path = join(specs, `${rule in machineRules ? 'ObservedStateMachine' : specification.name}.tla`);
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
    rule: ruleReport(failure, specification, safety),
  };
}

export function ruleReport(
  { rule, evidence }: Failure,
  { rules }: ObservedSpecification,
  safety?: Safety,
): RuleReport {
  return {
    name: rule,
    requirement: rules[rule] as string,
    ...(safety && { safety }),
    loggingHint: loggingHints[rule] as string,
    evidence: evidence.flatMap(([place, note]) =>
      place === undefined ? [] : [{ file: place.file ?? '', line: place.line ?? 0, note }],
    ),
  };
}

export function lineReport({ event, index }: Line, server: string | undefined): EventReport {
  return eventReport(server === undefined ? event : { ...event, process: server }, index, undefined);
}
