/** The state limit of the search for a counterexample. It keeps the memory of a browser tab moderate. */
export const maxSearchStates = 200_000;

/** The maximum numbers of disabled and enabled steps that are listed for a state. */
export const maxDisabledSteps = 60;
export const maxEnabledSteps = 200;
