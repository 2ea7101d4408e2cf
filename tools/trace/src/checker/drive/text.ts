import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import type { DriveFailure, DriveReport } from '@synod/conformance';
import { type Colours, divergenceText } from '@synod/conformance/text';
import { firstMismatch } from '@synod/conformance/text/internal';
import { eventsFlagText, otherEventsText } from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import { thousands } from '@synod/tla/internal';

/** How many of the graph's transitions the implementation definitely took. */
export interface TransitionCoverage {
  readonly reached: number;
  /** Null if the model has no complete state graph. */
  readonly total: number | null;
}

/** Formats the result of `synod drive` for the terminal. */
export function driveText(
  conclusion: Conclusion,
  report: DriveReport,
  description: string,
  coverage: TransitionCoverage,
  colours: Colours,
): string {
  const {
    spec,
    against: modelName,
    behaviours,
    steps,
    refusals: rejections,
    left: abandoned,
    failure,
  } = report;
  const verdict = {
    passed: colours.green('conforms'),
    violated: colours.red('diverges'),
    inconclusive: colours.yellow('inconclusive'),
  }[conclusion.verdict];
  const lines = [
    `${spec === '' ? modelName : spec} (${modelName}): ${verdict}`,
    `  behaviours  ${thousands(behaviours)} ${description}`,
    `  steps       ${thousands(steps)} executed, covering ${coverageText(coverage)}`,
    `  rejected    ${thousands(rejections)} disabled actions, as expected`,
    ...(abandoned === 0
      ? []
      : [
          `  abandoned   ${thousands(abandoned)} behaviours, in which the program took another transition with the same label`,
        ]),
    ...uncheckedLines(conclusion.unchecked).map((line) => `  ${line}`),
  ];
  return failure === undefined ? lines.join('\n') : `${failureText(failure, colours)}\n\n${lines.join('\n')}`;
}

/** The specification's line with the first condition that the program broke. */
export function failurePlace({ failure }: DriveReport): Place | undefined {
  const divergence = failure?.report?.divergence;
  return divergence && firstMismatch(divergence)?.mismatch.conjuncts[0];
}

function coverageText({ reached, total }: TransitionCoverage): string {
  if (total === null) return `${thousands(reached)} transitions (the total is undefined)`;
  const percent = total === 0 ? 100 : Math.floor((1000 * reached) / total) / 10;
  return `${thousands(reached)} of ${thousands(total)} transitions (${percent}%)`;
}

/** Formats a failure: the message, the shrunk counterexample, and why the specification does not allow it. */
function failureText(failure: DriveFailure, colours: Colours): string {
  const { message, labels, foundIn: originalLength, report, suggestedEvents } = failure;
  const divergence = report && divergenceText(report, colours);
  const counterexample =
    labels.length === 0
      ? ['  in the initial state']
      : labels.map((label, i) => `  ${String(i + 1).padStart(String(labels.length).length)}  ${label}`);
  return [
    colours.bold(message),
    '',
    `Counterexample (found in a behaviour of ${thousands(originalLength)} ${originalLength === 1 ? 'step' : 'steps'}):`,
    ...counterexample,
    ...(divergence === undefined ? [] : ['', divergence]),
    ...(suggestedEvents === undefined ? [] : ['', `${otherEventsText} ${eventsFlagText(suggestedEvents)}`]),
  ].join('\n');
}
