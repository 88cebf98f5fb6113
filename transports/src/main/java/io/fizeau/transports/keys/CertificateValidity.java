package io.fizeau.transports.keys;

/**
 * The validity period of a new certificate. Immutable.
 *
 * @param startsInDays the start of the period, in days from now; negative for the past.
 * @param validDays the length of the period in days.
 */
record CertificateValidity(int startsInDays, int validDays) {
    /** A validity of one year. The period starts yesterday, because the clock of another host can be behind. */
    static final CertificateValidity DEFAULT = new CertificateValidity(-1, 366);
}
