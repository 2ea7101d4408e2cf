import { counted } from '@synod/tla';
import type { Level, RefinementInfo, StepImage } from './types.js';

/** The images of a run: for each of its states, one per level. */
export type RunImages = readonly (readonly StepImage[])[];

/** The module's name, with the instance if that is needed to tell levels apart. */
export function levelTitle({ module, name }: Level, { levels, module: concrete }: RefinementInfo): string {
  const isAmbiguous = module === concrete || levels.filter((level) => level.module === module).length > 1;
  return isAmbiguous ? `${module} ${name}` : module;
}

export function imageText({ kind, label }: StepImage): string {
  const texts = {
    initial: 'initial state',
    step: label ?? '',
    stutter: 'stutters',
    unconstrained: 'not constrained',
    violation: 'no counterpart',
    unknown: 'cannot be evaluated',
  };
  return texts[kind];
}

/** The first step that has no counterpart or cannot be evaluated, with a sentence that says so. */
export function firstFailure(
  info: RefinementInfo,
  images: RunImages,
): { readonly position: number; readonly isViolation: boolean; readonly text: string } | undefined {
  for (const kind of ['violation', 'unknown']) {
    for (const [position, row] of images.entries()) {
      const level = info.levels[row.findIndex((image) => image.kind === kind)];
      if (level === undefined) continue;
      const isViolation = kind === 'violation';
      const subject = position === 0 ? 'The initial state' : `Step ${position}`;
      const verb = isViolation ? 'has no counterpart in' : 'cannot be evaluated in';
      return { position, isViolation, text: `${subject} ${verb} ${levelTitle(level, info)}.` };
    }
  }
  return undefined;
}

/** The number of steps of a run that are steps of one level. */
function stepCount(images: RunImages, level: number): number {
  return images.filter((row) => row[level]?.kind === 'step').length;
}

/** For example, "6 steps of Paxos are 4 steps of Voting and 1 step of Consensus." */
export function runSummary(info: RefinementInfo, images: RunImages): string {
  const steps = images.length - 1;
  if (steps < 1 || info.levels.length > 2) {
    const modules = new Set(info.levels.map(({ module }) => module));
    return `${info.module}, mapped to ${list.format(modules)}.`;
  }
  const counts = info.levels.map(
    (level, index) => `${counted(stepCount(images, index), 'step')} of ${levelTitle(level, info)}`,
  );
  return `${counted(steps, 'step')} of ${info.module} ${steps === 1 ? 'is' : 'are'} ${list.format(counts)}.`;
}

const list = new Intl.ListFormat('en-GB');
