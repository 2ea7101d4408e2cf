import { type Config, InputError } from '@synod/tla';

/** A cfg file, with the option `events`. They travel together, because both define the model's labelled steps. */
export interface ConfigWithEvents extends Config {
  readonly events?: readonly string[] | undefined;
}

/** An entry of the option `events`: `Assign`, or `Assign(ticket, agent)`. */
export interface EventSignature {
  readonly action: string;
  /** Undefined if the event has just the parameters of its definition. */
  readonly parameters: readonly string[] | undefined;
}

const signaturePattern = /^\s*([\w!]+)\s*(?:\(\s*([\w!]+(?:\s*,\s*[\w!]+)*)?\s*\)\s*)?$/;

/** @throws InputError `events` */
export function parseEvents(events: readonly string[]): readonly EventSignature[] {
  if (events.length === 0) throw eventsError('the list is empty; omit the option, or name the actions');
  const signatures = events.map((text) => {
    const [, action, list] = signaturePattern.exec(text) ?? [];
    if (action === undefined)
      throw eventsError(
        `expected a name or a signature, such as Assign or Assign(ticket, agent), got "${text}"`,
      );
    return { action, parameters: list?.split(/\s*,\s*/) };
  });
  for (const names of [
    signatures.map(({ action }) => action),
    ...signatures.map((s) => s.parameters ?? []),
  ]) {
    const repeated = names.find((name, index) => names.indexOf(name) < index);
    if (repeated !== undefined) throw eventsError(`${repeated} is listed twice`);
  }
  return signatures;
}

export function signatureText(action: string, parameters: readonly string[]): string {
  return parameters.length === 0 ? action : `${action}(${parameters.join(', ')})`;
}

export function eventsError(problem: string): InputError {
  return new InputError('events', `events: ${problem}.`);
}
