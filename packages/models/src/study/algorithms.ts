import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '@synod/tla';
import type { Project } from '../project.js';

/** An entry of the comparative study of consensus algorithms, `specs/study/study.json`. */
export interface Algorithm {
  /** The name of the algorithm's model in `specs/study`. */
  readonly model: string;
  readonly title: string;
  /** A self-contained title for use outside the results table. In the table, `title` may be abbreviated ("… with four voters"). */
  readonly alone?: string;
  /** The name of the narrated scenario (`synod story`) that explains the algorithm's counterexample. */
  readonly story?: string;
  /** The model of a follow-up algorithm that fixes this algorithm's flaw but has a different flaw. */
  readonly repaired?: string;
  /** Whether the model's `Spec` has fairness per action (`actions`, the default) or per action instance (`steps`). */
  readonly fair?: 'actions' | 'steps';
  /** The action that starts a ballot. `CalmSpec` assumes a stable leader: eventually only `Leader` takes this action. */
  readonly calm?: string;
  /** For each violated property, the length of the shortest counterexample, or `endless` for a livelock. */
  readonly fails: { readonly [property: string]: number | 'endless' };
  /** The path of the module. */
  readonly file: string;
}

/** A model that violates an invariant in its cfg file. `synod story` explains the counterexample step by step. */
export interface StoryModel {
  readonly story: string;
  readonly title: string;
  /** The module in `specs`, which has a cfg file of the same name. */
  readonly model: string;
}

/** Reads the models that have a narrated scenario (`synod story`) but are not algorithms of the study. */
export async function readStoryModels(project: Project): Promise<readonly StoryModel[]> {
  return (await readStudy(project)).models ?? [];
}

/** Reads the algorithms, in the order of the study. @throws InputError if the list is unreadable */
export async function readAlgorithms(project: Project): Promise<readonly Algorithm[]> {
  const { algorithms } = await readStudy(project);
  const dir = join(project.specs, 'study');
  return algorithms.map((algorithm) => ({ ...algorithm, file: join(dir, `${algorithm.model}.tla`) }));
}

interface Study {
  readonly algorithms: readonly Omit<Algorithm, 'file'>[];
  readonly models?: readonly StoryModel[];
}

async function readStudy({ specs }: Project): Promise<Study> {
  const file = join(specs, 'study', 'study.json');
  try {
    return JSON.parse(await readFile(file, 'utf8')) as Study;
  } catch (cause) {
    throw new InputError(
      'study',
      'cannot be read: the study requires the specifications that ship with Synod',
      { file },
      { cause },
    );
  }
}
