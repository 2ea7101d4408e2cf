// Checks one of several models, and compares the result with what its cfg file expects.
import { type Check, Checklist, describeCheck, uncheckedLines } from '@synod/checklist/internal';
import { otherWarnings } from '@synod/explorer/internal';
import { InputError, parseConfig } from '@synod/tla';
import { type Directive, didYouMean } from '@synod/tla/internal';
import { readTextSync } from '@synod/tla/node/internal';
import { annotations, junitCase } from '../explore/ci-reports.js';
import { type ExploreFlags, toOptions } from '../explore/flags.js';
import { checkInTerminal } from '../explore/handler.js';
import { reportJson } from '../explore/json.js';
import { perViolation, type Report, toReport } from '../explore/report.js';
import { conditionLines, outcomeText, simulationNotes, summaryText } from '../explore/summary.js';
import { selectEngine } from '../explore/tlc/select.js';
import { caseAnnotations } from '../reports/github.js';
import { verdictCase } from '../reports/publish.js';
import { type Model, readDirectives } from './find-models.js';
import { detailText, type Row } from './row.js';

export async function checkModel(model: Model, given: ExploreFlags): Promise<Row> {
  const flags = { ...given, config: model.cfg, json: false, color: false };
  const { expect } = readDirectives(model.cfg);
  const expected = expect?.value.split(' or ').map((name) => expectedCheck(name, expect, model.cfg));
  const options = { ...toOptions(flags), onPrint: console.error };
  const run = await checkInTerminal(model.module, flags, options, await selectEngine(flags), {
    sharesAllowances: true,
  });
  const report = toReport(run, flags, undefined);
  const { conclusion, result } = report;
  const page = given.html === undefined ? undefined : await import('../page/viewed-models.js');
  const row = {
    conclusion,
    outcome:
      result.verdict === 'violated'
        ? violationText(report)
        : outcomeText(report).replace(/^inconclusive: /, ''),
    reason: result.verdict === 'inconclusive' ? result.error?.message : undefined,
    states: result.stats.states,
    notes: [
      ...simulationNotes(report),
      ...uncheckedLines(conclusion.unchecked),
      ...conditionLines(report),
      ...otherWarnings(report).map((text) => `warning: ${text}`),
    ],
    test: junitCase(report),
    annotations: annotations(report, model.cfg),
    model: { ...model, ...(expect && { expected: expect.value }) },
    viewedModel: page?.viewedModel(report, summaryText(report)),
    result: given.json === true ? (JSON.parse(reportJson(report)) as unknown) : undefined,
  };
  return expect && expected ? withExpectation(row, report, expected, expect) : row;
}

function violationText(report: Report): string {
  return perViolation(report)
    .map(({ result: { violation } }) =>
      violation?.name === undefined ? violation?.kind : `violates ${violation.name}`,
    )
    .join(', ');
}

/** @throws InputError if the model has no such check, so that no search could pass */
function expectedCheck(name: string, { place }: Directive, cfg: string): Check {
  const { invariants, properties } = parseConfig(readTextSync(cfg), cfg);
  if (invariants.includes(name)) return { kind: 'invariant', name };
  if (properties.includes(name)) return { kind: 'property', name };
  if (name === 'deadlock') return { kind: name, name };
  const hint = didYouMean(name, [...invariants, ...properties, 'deadlock']);
  throw new InputError('directive', `${name} is no INVARIANT or PROPERTY of this cfg file${hint}`, place);
}

function withExpectation(row: Row, report: Report, expected: readonly Check[], { place }: Directive): Row {
  const { conclusion: found, result, flags } = report;
  const hasHeld = ({ kind, name }: Check): boolean =>
    result.passed.some((other) => other.kind === kind && other.name === name);
  const check = {
    kind: 'search',
    name: `the expected violation of ${expected.map(describeCheck).join(' or ')}`,
  } as const;
  const checklist = new Checklist([check]);
  const isMet = perViolation(report).every(({ result: { violation } }) => {
    const kind = violation?.kind === 'liveness' ? 'property' : violation?.kind;
    return expected.some((other) => kind === other.kind && (violation?.name ?? kind) === other.name);
  });
  if (isMet) checklist.pass(check, { unit: 'runs', count: 1 });
  else if (found.verdict === 'violated' || expected.every(hasHeld)) checklist.fail(check);
  else checklist.leaveUndecided(check, row.outcome);
  // The violation ends the search, unless it continues. What it leaves open is no reason to doubt it, but these are.
  const unchecked = found.unchecked.filter(
    ({ kind, status, waiver }) =>
      flags.continue === true ||
      kind === 'translation' ||
      kind === 'assumption' ||
      (kind === 'cfg' && (status === 'waived' || waiver !== undefined)),
  );
  checklist.include({ ...found, verdict: 'passed', passed: [], violated: [], unchecked }, '');
  const conclusion = checklist.conclude({ isInterrupted: found.isInterrupted });
  const wanted = expected
    .map(({ kind, name }) => (kind === 'deadlock' ? 'a deadlock' : `a violation of ${name}`))
    .join(' or ');
  const rest = flags.continue === true ? '' : '; the other checks were not completed';
  const doubt = conclusion.verdict === 'passed' ? rest : ', but other checks are undecided';
  const outcome = isMet ? `${row.outcome}, as expected${doubt}` : `${row.outcome}; expected ${wanted}`;
  const { name, seconds } = row.test;
  const text = `${outcome}\n${detailText(row)}`;
  return {
    ...row,
    conclusion,
    outcome,
    notes: [...uncheckedLines(unchecked), ...conditionLines(report)],
    test: verdictCase(name, conclusion, { text, seconds }),
    annotations: caseAnnotations('check', [verdictCase(name, conclusion, { text: outcome, place })]),
  };
}
