import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

/** A step of a workflow, or of a composite action. */
interface Step {
  readonly name?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly shell?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** The context that GitHub gives a job. */
export interface Job {
  /** The checked-out repository. */
  readonly dir: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The inputs of an action, by name. */
  readonly inputs?: Readonly<Record<string, string>>;
  /** The name of an installation step to skip because it has already run in this directory. */
  readonly skippedStep?: string;
}

/** The result of a job: the exit code and output of the last step that ran, and the steps that cannot run locally. */
export interface Outcome {
  readonly step: string;
  readonly status: number | null;
  readonly output: string;
  readonly skipped: readonly string[];
}

/**
 * Runs the steps of a single-job workflow in bash, as GitHub does, until one fails. Steps that use an action are
 * skipped.
 */
export function runWorkflow(file: string, job: Job): Outcome {
  const { env, jobs } = parse(readFileSync(file, 'utf8')) as {
    readonly env: Readonly<Record<string, string>>;
    readonly jobs: Readonly<Record<string, { readonly steps: readonly Step[] }>>;
  };
  const steps = Object.values(jobs).flatMap((workflowJob) => workflowJob.steps);
  return runSteps(steps, { ...job, env: { ...env, ...job.env } });
}

/** Runs a composite action in the same way. Missing inputs take their defaults. */
export function runAction(file: string, job: Job): Outcome {
  const { inputs, runs } = parse(readFileSync(file, 'utf8')) as {
    readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
    readonly runs: { readonly steps: readonly Step[] };
  };
  const defaults = Object.entries(inputs).map(([name, input]) => [name, input.default ?? '']);
  return runSteps(runs.steps, { ...job, inputs: { ...Object.fromEntries(defaults), ...job.inputs } });
}

function runSteps(steps: readonly Step[], { dir, env = {}, inputs = {}, skippedStep }: Job): Outcome {
  const skipped = steps.flatMap(({ uses }) => uses ?? []);
  let last = { step: '', status: 0 as number | null, output: '' };
  for (const { name = '', run, shell, env: stepEnv = {} } of steps) {
    if (run === undefined || name === skippedStep) continue;
    const values = Object.entries(stepEnv).map(([key, value]) => [key, substituteInputs(value, inputs)]);
    // GitHub's shell options. Without `shell: bash`, a failure inside a pipeline is ignored.
    const options = shell === 'bash' ? ['--noprofile', '--norc', '-eo', 'pipefail'] : ['-e'];
    const { status, stdout, stderr } = spawnSync('bash', [...options, '-c', substituteInputs(run, inputs)], {
      cwd: dir,
      encoding: 'utf8',
      env: { ...process.env, GITHUB_ACTIONS: 'true', NO_COLOR: '1', ...env, ...Object.fromEntries(values) },
    });
    last = { step: name, status, output: stdout + stderr };
    if (status !== 0) break;
  }
  return { ...last, skipped };
}

/** Substitutes `${{ inputs.NAME }}`, the only kind of expression that these steps use. */
function substituteInputs(text: string, inputs: Readonly<Record<string, string>>): string {
  return text.replaceAll(/\$\{\{ *(.*?) *\}\}/g, (_, expression: string) => {
    const value = inputs[expression.replace(/^inputs\./, '')];
    if (value === undefined) throw new Error(`this test cannot evaluate ${expression}`);
    return value;
  });
}
