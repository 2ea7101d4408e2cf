import { ServiceError } from '../protocol/errors.js';
import { catchRejection, firstVersion, type StateMachine } from './application.js';
import { MigrationError } from './apply-failure.js';

export function supportedVersion({ machineVersion = firstVersion }: StateMachine): number {
  return machineVersion;
}

/** The extra argument of `snapshot`, `restore` and `ended`. Other state machines may use that position themselves. */
export function versionArgument({ machineVersion }: StateMachine, version: number): [version?: number] {
  return machineVersion === undefined ? [] : [version];
}

export class UnsupportedVersionError extends ServiceError {
  constructor(version: number, supported: number) {
    super(
      'unsupported-version',
      `the state has switched to version ${version} of the state machine, but this code supports only version ${supported}. ` +
        `Nothing is lost: start code whose "machineVersion" is at least ${version}.`,
    );
  }
}

/** @throws UnsupportedVersionError */
export function requireVersion(application: StateMachine, version: number): void {
  const supported = supportedVersion(application);
  if (version > supported) throw new UnsupportedVersionError(version, supported);
}

/** Applies a `switch-version` entry. A duplicate or an overtaken one has no effect. */
export function switchVersion(state: { version: number }, application: StateMachine, version: number): void {
  requireVersion(application, version);
  while (state.version < version) {
    state.version += 1;
    try {
      const result: unknown = catchRejection(application.migrate?.(state.version));
      if (result instanceof Promise)
        throw new TypeError('"migrate" returned a promise, but must be synchronous');
    } catch (cause) {
      throw new MigrationError(`"migrate" failed for version ${state.version} (${String(cause)})`, { cause });
    }
  }
}
