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

/** The data that GitHub gives to a job. */
export interface Job {
  /** The repository that is checked out. */
  readonly folder: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The inputs of an action, by name. */
  readonly inputs?: Readonly<Record<string, string>>;
  /** A step that has been run in this folder before, and need not be run again: it installs. */
  readonly without?: string;
}

/**
 * The result of a job: the exit code and the whole output of the last step that ran, and the steps that could
 * not be run here.
 */
export interface Outcome {
  readonly step: string;
  readonly status: number | null;
  readonly output: string;
  readonly leftOut: readonly string[];
}

/** Runs the steps of a workflow's only job by bash, as GitHub does, until one fails. Steps that use an action are left out. */
export function runWorkflow(file: string, job: Job): Outcome {
  const { env, jobs } = parse(readFileSync(file, 'utf8')) as {
    readonly env: Readonly<Record<string, string>>;
    readonly jobs: Readonly<Record<string, { readonly steps: readonly Step[] }>>;
  };
  const steps = Object.values(jobs).flatMap((only) => only.steps);
  return runSteps(steps, { ...job, env: { ...env, ...job.env } });
}

/** Runs a composite action in the same way. Inputs that are not given have their defaults. */
export function runAction(file: string, job: Job): Outcome {
  const { inputs, runs } = parse(readFileSync(file, 'utf8')) as {
    readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
    readonly runs: { readonly steps: readonly Step[] };
  };
  const defaults = Object.entries(inputs).map(([name, input]) => [name, input.default ?? '']);
  return runSteps(runs.steps, { ...job, inputs: { ...Object.fromEntries(defaults), ...job.inputs } });
}

function runSteps(steps: readonly Step[], { folder, env = {}, inputs = {}, without }: Job): Outcome {
  const leftOut = steps.flatMap(({ uses }) => uses ?? []);
  let last = { step: '', status: 0 as number | null, output: '' };
  for (const { name = '', run, shell, env: own = {} } of steps) {
    if (run === undefined || name === without) continue;
    const values = Object.entries(own).map(([key, value]) => [key, filled(value, inputs)]);
    // GitHub's own options: without `shell: bash`, a failure inside of a pipe is none.
    const options = shell === 'bash' ? ['--noprofile', '--norc', '-eo', 'pipefail'] : ['-e'];
    const { status, stdout, stderr } = spawnSync('bash', [...options, '-c', filled(run, inputs)], {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, GITHUB_ACTIONS: 'true', NO_COLOR: '1', ...env, ...Object.fromEntries(values) },
    });
    last = { step: name, status, output: stdout + stderr };
    if (status !== 0) break;
  }
  return { ...last, leftOut };
}

/** Puts inputs in the place of `${{ inputs.NAME }}`: there is nothing else that these files ask for. */
function filled(text: string, inputs: Readonly<Record<string, string>>): string {
  return text.replaceAll(/\$\{\{ *(.*?) *\}\}/g, (_, expression: string) => {
    const value = inputs[expression.replace(/^inputs\./, '')];
    if (value === undefined) throw new Error(`this test cannot evaluate ${expression}`);
    return value;
  });
}
