/** The media query of the phone layout. The style sheets use the same one. */
export const PHONE_QUERY = '(max-width: 899px), (max-height: 559px)';
