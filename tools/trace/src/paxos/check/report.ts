// Prints the results of `synod conform`. The verdict on the formulas is already on the screen.
import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import { counted } from '@synod/tla/internal';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import { bestCounterexample, blamesCode, type Formulas, formulasText, isExplained } from './formulas.js';
import type { Result } from './model.js';
import { resultTable } from './table.js';

export interface Report {
  readonly results: readonly Result[];
  readonly formulas: Formulas | undefined;
  readonly conclusion: Conclusion;
}

export function printReport({ results, formulas, conclusion }: Report, colours: Colours): void {
  const explained = results.filter((result) => blamesCode(result) && isExplained(result, formulas));
  for (const result of results) {
    const isFolded = explained.includes(result);
    if (result.reason !== undefined && !isFolded) console.error(`synod: ${result.model}: ${result.reason}`);
    for (const { coloured, isInCode } of result.divergences)
      if (!(isFolded && isInCode)) console.log(`${coloured}\n`);
  }
  // The rows of the models would bury the one line that needs correcting.
  const body =
    formulas !== undefined && explained.length > 0
      ? consequences(explained, formulas)
      : resultTable(results, colours);
  const ofModels = new Set(results.flatMap((result) => result.conclusion.unchecked.map(({ name }) => name)));
  const unchecked = [
    ...uncheckedByModel(
      results.filter((result) => result.reason === undefined && !explained.includes(result)),
    ),
    ...uncheckedLines(conclusion.unchecked.filter(({ name }) => !ofModels.has(name))),
  ];
  const paragraphs = [
    body,
    wrapToTerminal(unchecked.join('\n')),
    wrapToTerminal(summaryText(results, formulas)),
    formulas !== undefined && formulas.differences.length > 0 ? formulasText(formulas, colours) : '',
  ];
  console.log(paragraphs.filter((paragraph) => paragraph !== '').join('\n\n'));
}

/** One counterexample, and the number of the other findings. */
function consequences(results: readonly Result[], formulas: Formulas): string {
  const findings = results.flatMap(({ divergences }) => divergences.filter(({ isInCode }) => isInCode));
  const errors = results.flatMap(({ model, reason }) =>
    reason === undefined ? [] : [`${model}: ${reason}`],
  );
  const others = findings.length + errors.length - 1;
  const first = bestCounterexample(findings, formulas)?.brief ?? errors[0];
  return others === 0 ? `${first}` : `${first}\n  and ${counted(others, 'more finding')}; --json has all`;
}

/** The `not checked` lines, each with the models to which it applies. */
function uncheckedByModel(results: readonly Result[]): readonly string[] {
  const modelsByLine = new Map<string, readonly string[]>();
  for (const { model, conclusion } of results) {
    for (const line of uncheckedLines(conclusion.unchecked))
      modelsByLine.set(line, [...(modelsByLine.get(line) ?? []), model]);
  }
  return Array.from(modelsByLine, ([line, models]) => `${models.join(', ')}: ${line}`);
}

/** Says exactly what was shown, for readers who do not know what the columns mean. */
function summaryText(results: readonly Result[], formulas: Formulas | undefined): string {
  for (const [verdict, singular, plural] of [
    ['violated', 'diverges', 'diverge'],
    ['inconclusive', 'is inconclusive', 'are inconclusive'],
  ]) {
    const models = results
      .filter(({ conclusion }) => conclusion.verdict === verdict)
      .map(({ model }) => model);
    if (models.length === 0) continue;
    const subject = `${models.length} of ${counted(results.length, 'model')}`;
    return `${subject} ${models.length === 1 ? singular : plural}: ${models.join(', ')}. The details are above.`;
  }
  // Count only the models with a TypeScript transcription (side `actual`). The others are listed as not checked.
  const count = results.filter(({ compared }) => compared?.sides.includes('actual')).length;
  if (count === 0 || formulas === undefined) return '';
  const subject = count === 1 ? '1 model conforms: in it' : `${count} models conform: in them`;
  const beyond =
    formulas.differences.length + formulas.unproven.length === 0 && formulas.reason === undefined
      ? `For all constants, its ${formulas.same} definitions are the same formulas as the TLA+, temporal formulas aside.`
      : 'For other states and constants, it is not shown to match the TLA+.';
  return `${subject}, Synod's own TypeScript code has exactly the states and transitions that TLC found. ${beyond}`;
}
