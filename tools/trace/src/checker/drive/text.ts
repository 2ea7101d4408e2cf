import type { DriveFailure, DriveReport } from '@synod/conformance';
import { type Colours, divergenceText } from '@synod/conformance/text';
import { thousands } from '@synod/tla';

/** How many of the graph's transitions the implementation definitely took. */
export interface StepsReached {
  readonly reached: number;
  readonly total: number;
}

/** Formats the result of `synod drive` for the terminal. */
export function driveText(
  report: DriveReport,
  description: string,
  reached: StepsReached,
  colours: Colours,
): string {
  const { spec, against, behaviours, steps, refusals, left, failure } = report;
  const verdict = failure === undefined ? colours.green('conforms') : colours.red('diverges');
  const percent = reached.total === 0 ? 100 : Math.floor((1000 * reached.reached) / reached.total) / 10;
  const lines = [
    `${spec === '' ? against : spec} (${against}): ${verdict}`,
    `  behaviours  ${thousands(behaviours)} ${description}`,
    `  steps       ${thousands(steps)} taken; ${thousands(reached.reached)} of the ${thousands(reached.total)} steps of the graph (${percent} %)`,
    `  refusals    ${thousands(refusals)} steps that are not allowed were asked for and refused`,
    ...(left === 0
      ? []
      : [`  left        ${thousands(left)} behaviours, where another step with the same label was taken`]),
  ];
  return failure === undefined ? lines.join('\n') : `${failureText(failure, colours)}\n\n${lines.join('\n')}`;
}

/** Formats a failure: the message, the shortest counterexample, and why the specification does not allow it. */
function failureText(failure: DriveFailure, colours: Colours): string {
  const { message, labels, foundIn, report } = failure;
  const divergence = report && divergenceText(report, colours);
  const counterexample =
    labels.length === 0
      ? ['  at the very beginning']
      : labels.map((label, i) => `  ${String(i + 1).padStart(String(labels.length).length)}  ${label}`);
  return [
    colours.bold(message),
    '',
    `The shortest way there (found in a behaviour of ${thousands(foundIn)} ${foundIn === 1 ? 'step' : 'steps'}):`,
    ...counterexample,
    ...(divergence === undefined ? [] : ['', divergence]),
  ].join('\n');
}
