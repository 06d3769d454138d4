use contract::analytics::Collector;
use domain::metrics::Format;

use crate::i18n::InsightsTexts;

impl InsightsTexts {
    pub fn format_name(&self, format: Format) -> &'static str {
        match format {
            Format::Text => self.format_name_text(),
            Format::Image => self.format_name_image(),
            Format::Carousel => self.format_name_carousel(),
            Format::Video => self.format_name_video(),
            Format::Poll => self.format_name_poll(),
            Format::Unknown => self.format_name_unknown(),
        }
    }

    pub fn dimension(&self, key: &str) -> Option<&'static str> {
        Some(match key {
            "country" => self.dimension_country(),
            "location" => self.dimension_location(),
            "age" => self.dimension_age(),
            "gender" => self.dimension_gender(),
            "industry" => self.dimension_industry(),
            "job_title" => self.dimension_job_title(),
            "seniority" => self.dimension_seniority(),
            "company_size" => self.dimension_company_size(),
            "company" => self.dimension_company(),
            "job_function" => self.dimension_job_function(),
            "device" => self.dimension_device(),
            "interest" => self.dimension_interest(),
            "traffic_source" => self.dimension_traffic_source(),
            "subscription_status" => self.dimension_subscription_status(),
            "active_hour" => self.dimension_active_hour(),
            "visitor_location" => self.dimension_visitor_location(),
            "visitor_job_function" => self.dimension_visitor_job_function(),
            "visitor_seniority" => self.dimension_visitor_seniority(),
            "visitor_industry" => self.dimension_visitor_industry(),
            "visitor_company_size" => self.dimension_visitor_company_size(),
            _ => return None,
        })
    }

    pub fn collector(&self, collector: Collector) -> &'static str {
        match collector {
            Collector::ThisComputer => self.collector_this_computer(),
            Collector::AnotherComputer => self.collector_another_computer(),
            Collector::ImportOnly => self.collector_import_only(),
            Collector::Sample => self.collector_sample(),
        }
    }
}
