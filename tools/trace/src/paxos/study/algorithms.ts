import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';

/** An algorithm of the study: an entry of `specs/study/study.json`. */
export interface Algorithm {
  /** Its model in `specs/study`. */
  readonly model: string;
  readonly title: string;
  /** The title where it stands alone, for one that goes on from the title before it. */
  readonly alone?: string;
  /** The name of the story that tells how it fails. */
  readonly story?: string;
  /** The model of the algorithm that repairs this one, and breaks something else. */
  readonly repaired?: string;
  /** Whether its Spec is fair to each action as a whole, which is usual, or to each of an action's steps. */
  readonly fair?: 'actions' | 'steps';
  /** The action that only the constant `Leader` takes from some time on, in `CalmSpec`. */
  readonly calm?: string;
  /** After how many steps it fails at the earliest, by question; or that it may go on for ever. */
  readonly fails: { readonly [question: string]: number | 'endless' };
  /** The file of the module. */
  readonly file: string;
}

/** A model whose cfg file has an invariant that fails: a story tells how. */
export interface StoryModel {
  readonly story: string;
  readonly title: string;
  /** The module in `specs`, with a cfg file of its name. */
  readonly model: string;
}

/** Reads the models, outside of the study, that there are stories of. */
export async function readStoryModels(project: Project): Promise<readonly StoryModel[]> {
  return (await readStudy(project)).models ?? [];
}

/** Reads the list of the algorithms, in the order in which the study tells of them. @throws InputError if there is none */
export async function readAlgorithms(project: Project): Promise<readonly Algorithm[]> {
  const { algorithms } = await readStudy(project);
  const folder = join(project.specs, 'study');
  return algorithms.map((algorithm) => ({ ...algorithm, file: join(folder, `${algorithm.model}.tla`) }));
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
    throw new InputError('study', 'cannot be read: the study is part of synod', { file }, { cause });
  }
}
