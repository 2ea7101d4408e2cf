import type { Formula } from '@synod/compiler';
import { contains, isTlcGet } from '@synod/compiler/internal';
import type { Job } from './job.js';
import { recordSources } from './search.js';

const canNotice = (part: Formula): boolean => part.op === 'enabled' || isTlcGet(part, ['queue']);

/** Whether the model reads a log that it may stop consuming, and has no check that could notice. */
export function mayAbandonLog(job: Job): boolean {
  const { engine, lowered } = job.model;
  const { checkDeadlock, postconditions = [], properties } = job.config;
  if (engine.variables.length === 0 || checkDeadlock || postconditions.length + properties.length > 0)
    return false;
  return (
    recordSources(job).some((source) => source.op === 'builtin' && source.name === 'ndJsonDeserialize') &&
    !lowered.invariants.some(({ body }) => contains(body, canNotice))
  );
}
